package io.hamstring.e2e.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.cli.watch.CommittedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** The topics and the configuration of an alerter whose worker runs in a container. */
final class ContainerStage implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final String brokers;
  private final Path folder;
  private final String group;
  private final String compression;
  private final Admin admin;

  /**
   * Creates the folder, and topics that are named after it. Input and output use the compression
   * type.
   */
  ContainerStage(String brokers, Path folder, String compression)
      throws IOException, InterruptedException, ExecutionException {
    this.brokers = brokers;
    this.folder = Files.createDirectory(folder);
    this.compression = compression;
    group = folder.getFileName().toString();
    admin = Admin.create(Map.of("bootstrap.servers", brokers));
    var topics =
        Stream.of(input(), output())
            .map(partition -> new NewTopic(partition.topic(), 1, (short) 1))
            .toList();
    admin.createTopics(topics).all().get();
    awaitBroker();
  }

  /** A new broker creates its internal topics at their first use, and elects leaders afterwards. */
  private void awaitBroker() throws InterruptedException, ExecutionException {
    admin.fenceProducers(List.of(group)).all().get();
    committedOffset();
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions()
        .until(() -> endOf(input()) + endOf(output()) == 0);
  }

  private long endOf(TopicPartition partition) throws InterruptedException, ExecutionException {
    return admin
        .listOffsets(Map.of(partition, OffsetSpec.latest()))
        .partitionResult(partition)
        .get()
        .offset();
  }

  /** How far Kafka has got with this stage. */
  String progress() throws InterruptedException, ExecutionException {
    return "committed %d of %d, output ends at %d"
        .formatted(committedOffset(), endOf(input()), endOf(output()));
  }

  TopicPartition input() {
    return new TopicPartition(group + "-in", 0);
  }

  TopicPartition output() {
    return new TopicPartition(group + "-out", 0);
  }

  List<String> containerOptions() throws IOException {
    var state = Files.createDirectory(folder.resolve("state"));
    Files.setPosixFilePermissions(state, PosixFilePermissions.fromString("rwxrwxrwx"));
    var config =
        Files.writeString(
            folder.resolve("config.yaml"),
            """
            environment:
              kafka_bootstrap_servers: "%s"
              kafka_producer: {config: {compression.type: %s}}
            pipeline:
              namespace: default
              name: boxed
              stage:
                name: alerter
                type: alerter
                group: %s
                inputs: [%s]
                outputs: [{topic: %s, to: alerter}]
            """
                .formatted(brokers, compression, group, input().topic(), output().topic()));
    return List.of(
        "--volume=" + state + ":/var/lib/hamstring",
        "--volume=" + config + ":/etc/hamstring/config.yaml:ro",
        "--env=HAMSTRING_TERMINATION_LOG=/var/lib/hamstring/termination",
        "--env=HAMSTRING_POD_IP=127.0.0.1",
        "--env=HAMSTRING_HTTP_PORT=0",
        "--env=HAMSTRING_POD_NAME=boxed-0");
  }

  /** Sends alerts to the input topic, and returns their ids. */
  List<String> send(int count) throws InterruptedException, ExecutionException {
    var ids = IntStream.range(0, count).mapToObj(Integer::toString).toList();
    var settings =
        Map.<String, Object>of(
            "bootstrap.servers",
            brokers,
            "linger.ms",
            "50",
            "compression.type",
            compression,
            // A new partition may refuse the first batch, and the second must not overtake it.
            "max.in.flight.requests.per.connection",
            "1");
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (var id : ids) {
        var alert = "{\"alert_id\":\"%s\",\"src_ip\":\"192.0.2.1\"}".formatted(id);
        producer.send(new ProducerRecord<>(input().topic(), alert));
      }
    }
    assertThat(endOf(input())).as("records in the input").isEqualTo(count);
    return ids;
  }

  long committedOffset() throws InterruptedException, ExecutionException {
    var offset =
        admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().get(input());
    return offset == null ? 0 : offset.offset();
  }

  /** The ids of the committed alerts in the output topic, in their order. */
  List<String> outputIds() throws IOException {
    var values = new ArrayList<byte[]>();
    try (var reader = new CommittedReader(brokers, List.of(output().topic()))) {
      reader.readToEnd(record -> values.add(record.value()));
    }
    var ids = new ArrayList<String>();
    for (var value : values) {
      ids.add(JSON.readTree(value).path("alert_id").asText());
    }
    return ids;
  }

  @Override
  public void close() {
    admin.close();
  }
}
