package io.hamstring.bench.startup;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * The smallest program that joins a consumer group, for comparison. Arguments: brokers, group and
 * topic. Prints a line when partitions are assigned.
 */
public final class MinimalConsumer implements ConsumerRebalanceListener {

  private MinimalConsumer() {}

  public static void main(String[] arguments) {
    var deserializer = new ByteArrayDeserializer();
    var settings =
        Map.<String, Object>of(
            "bootstrap.servers",
            arguments[0],
            "group.id",
            arguments[1],
            "group.protocol",
            "consumer",
            "enable.auto.commit",
            false,
            "auto.offset.reset",
            "earliest",
            // As in the worker.
            "metric.reporters",
            "",
            "enable.metrics.push",
            false);
    try (var consumer = new KafkaConsumer<>(settings, deserializer, deserializer)) {
      consumer.subscribe(List.of(arguments[2]), new MinimalConsumer());
      while (true) {
        // Joining the group takes several polls. After that, only records end a poll.
        consumer.poll(Duration.ofMillis(consumer.assignment().isEmpty() ? 100 : 1_000));
      }
    }
  }

  @Override
  public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
    if (!partitions.isEmpty()) {
      System.out.println("assigned");
    }
  }

  @Override
  public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
    // The group has no other member.
  }
}
