package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.kafka.membership.InstanceFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** An instance of a program has died in a transaction, and its session has expired. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class LibraryTakeoverTest {

  @TempDir Path folder;

  @Test
  void theNextOwnerDoesNotWaitForTheTransactionTimeout(TestKafka kafka) throws IOException {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1);
    var otherOut = kafka.createTopic(1);
    var group = in;
    kafka.write(in, 0, "a");
    try (var dead = beginTransaction(kafka, group, out);
        var neighbour = beginTransaction(kafka, "another-group", otherOut)) {
      dead.sendOffsetsToTransaction(
          Map.of(new TopicPartition(in, 0), new OffsetAndMetadata(1)), kafka.nonMemberOf(group));

      try (var next =
          ExactlyOnceProcessor.builder(kafka.broker().bootstrapServers(), group)
              .from(in)
              .to(out)
              .stateFolder(folder.resolve("next"))
              .start((record, output) -> output.send(null, record.value()))) {
        await().atMost(Duration.ofMinutes(1)).until(() -> next.report().counters().recordsIn() > 0);
      }
      neighbour.commitTransaction();
    }

    assertThat(kafka.values(out)).containsExactly("a");
    assertThat(kafka.values(otherOut)).containsExactly("open");
  }

  /** With the transactional ID of an instance in this group, and a timeout beyond the test. */
  private KafkaProducer<String, String> beginTransaction(TestKafka kafka, String group, String out)
      throws IOException {
    try (var instance = InstanceFolder.open(folder.resolve(group), group)) {
      var id = new Incarnation("library", "library", "library", instance.id(), 1).transactionalId();
      var producer =
          new KafkaProducer<>(
              Map.<String, Object>of(
                  "bootstrap.servers",
                  kafka.broker().bootstrapServers(),
                  "transactional.id",
                  id,
                  "transaction.timeout.ms",
                  600_000),
              new StringSerializer(),
              new StringSerializer());
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(out, "open"));
      producer.flush();
      return producer;
    }
  }
}
