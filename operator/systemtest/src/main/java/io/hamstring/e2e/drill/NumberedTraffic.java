package io.hamstring.e2e.drill;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Sends ten numbered records per second to the {@code NAME-in} topic of each pipeline, reads {@code
 * NAME-out} and {@code NAME-dead}, and prints the {@link RecordCounts} every second.
 *
 * <p>Files in a control directory change the traffic. Creating {@code NAME.fed} adds a pipeline.
 * While {@code NAME.paused} exists, that pipeline receives no records. While {@code NAME.skewed}
 * exists, all of its records go to partition 0.
 */
final class NumberedTraffic implements AutoCloseable {

  private static final Pattern RECORD_ID = Pattern.compile("r([0-9]+)\\.example\\.org");
  private static final String LOG_LINE =
      "{\"ts\":%d,\"id.orig_h\":\"192.0.2.1\",\"id.resp_h\":\"198.51.100.53\",\"query\":\"r%d.example.org\",\"qtype_name\":\"A\",\"rcode_name\":\"NOERROR\"}";
  private static final int RECORDS_PER_SECOND = 10;

  private final Map<String, RecordTally> tallies = new TreeMap<>();
  private final Path control;
  private final KafkaProducer<String, String> producer;
  private final KafkaConsumer<String, String> consumer;

  NumberedTraffic(String bootstrapServers, Path control) {
    this.control = control;
    // Retry forever, because a record that the producer dropped in an outage would look as if the
    // stage had lost it.
    producer =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers", bootstrapServers,
                "max.block.ms", Integer.MAX_VALUE,
                "delivery.timeout.ms", Integer.MAX_VALUE),
            new StringSerializer(),
            new StringSerializer());
    consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                bootstrapServers,
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                100),
            new StringDeserializer(),
            new StringDeserializer());
  }

  /** Runs until the process is stopped. */
  void run(PrintStream out) throws IOException, InterruptedException {
    while (true) {
      addPipelines();
      double next = now();
      for (int round = 0; round < RECORDS_PER_SECOND; round++) {
        tallies.forEach(this::send);
        next += 1.0 / RECORDS_PER_SECOND;
        readUntil(next);
      }
      tallies.forEach((name, tally) -> out.println(name + " " + tally.counts(now())));
    }
  }

  private void addPipelines() throws IOException {
    try (var files = Files.newDirectoryStream(control, "*.fed")) {
      for (var file : files) {
        var name = file.getFileName().toString().replaceFirst("\\.fed$", "");
        if (!tallies.containsKey(name)) {
          add(name);
        }
      }
    }
  }

  /**
   * Adds a pipeline once its input topic exists. Sending to a missing topic would block the records
   * of all other pipelines.
   */
  private void add(String name) {
    var topics = consumer.listTopics();
    if (topics.containsKey(name + "-in")) {
      var partitions = new HashSet<>(consumer.assignment());
      Stream.of(name + "-out", name + "-dead")
          .flatMap(topic -> topics.getOrDefault(topic, List.of()).stream())
          .forEach(info -> partitions.add(new TopicPartition(info.topic(), info.partition())));
      consumer.assign(partitions);
      tallies.put(name, new RecordTally());
    }
  }

  private void send(String name, RecordTally tally) {
    if (!Files.exists(control.resolve(name + ".paused"))) {
      Integer partition = Files.exists(control.resolve(name + ".skewed")) ? 0 : null;
      int id = tally.send(now());
      var line = LOG_LINE.formatted(Instant.now().getEpochSecond(), id);
      producer.send(new ProducerRecord<>(name + "-in", partition, Integer.toString(id), line));
    }
  }

  private void readUntil(double end) throws InterruptedException {
    do {
      long millis = Math.max(1, Math.round((end - now()) * 1000));
      if (consumer.assignment().isEmpty()) {
        Thread.sleep(millis);
      } else {
        consumer.poll(Duration.ofMillis(millis)).forEach(this::count);
      }
    } while (now() < end);
  }

  private void count(ConsumerRecord<String, String> record) {
    var found = RECORD_ID.matcher(record.value());
    if (found.find()) {
      var topic = record.topic();
      var tally = tallies.get(topic.substring(0, topic.lastIndexOf('-')));
      int id = Integer.parseInt(found.group(1));
      if (topic.endsWith("-dead")) {
        tally.addDeadLetter(id);
      } else {
        tally.addOutput(id);
      }
    }
  }

  private static double now() {
    return System.nanoTime() / 1e9;
  }

  @Override
  public void close() {
    consumer.close();
    producer.close(Duration.ZERO);
  }
}
