package io.hamstring.e2e.scenario;

import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A second Kafka cluster, and the MirrorMaker 2 that fills it with the manual's settings. */
final class Mirror implements AutoCloseable {

  /** MirrorMaker's defaults need three brokers. */
  private static final String ONE_BROKER =
      """
      replication.factor = 1
      checkpoints.topic.replication.factor = 1
      heartbeats.topic.replication.factor = 1
      offset-syncs.topic.replication.factor = 1
      config.storage.replication.factor = 1
      offset.storage.replication.factor = 1
      status.storage.replication.factor = 1
      """;

  private final BrokerProcess kafka;
  private final ChildProcess mirrorMaker;

  /** Starts to copy the Kafka of the shell's cluster. */
  Mirror(UserShell shell) throws IOException {
    var folder = shell.cluster().folder();
    kafka = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("new-kafka")));
    var section = sectionOf("## Mirror the topics");
    var settings =
        section
            .replacing("old-kafka:9092", shell.cluster().bootstrapServers())
            .blocks("properties");
    Files.writeString(folder.resolve("mirror.properties"), settings.get(0) + ONE_BROKER);
    mirrorMaker = shell.start(section.blocks("sh").get(0), folder.resolve("mirror.log"));
  }

  BrokerProcess kafka() {
    return kafka;
  }

  /** A section of the page on backups, with the address of this cluster. */
  ManualSection sectionOf(String heading) throws IOException {
    return ManualSection.of("backup.md", heading)
        .replacing("new-kafka:9092", kafka.bootstrapServers());
  }

  /** The offsets that MirrorMaker has set for a group. */
  List<Long> offsetsOf(String group) throws ExecutionException, InterruptedException {
    try (var admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
      var offsets = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
      return offsets.values().stream().map(OffsetAndMetadata::offset).toList();
    }
  }

  /** Lets a group's offsets fall behind: MirrorMaker cannot set them while it has this member. */
  KafkaConsumer<byte[], byte[]> join(String group, String topic) {
    var settings =
        Map.<String, Object>of(
            "bootstrap.servers",
            kafka.bootstrapServers(),
            "group.id",
            group,
            "enable.auto.commit",
            false,
            "max.poll.interval.ms",
            Integer.MAX_VALUE);
    var bytes = new ByteArrayDeserializer();
    var member = new KafkaConsumer<>(settings, bytes, bytes);
    member.subscribe(List.of(topic));
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInSameThread()
        .until(
            () -> {
              member.poll(Duration.ofMillis(100));
              return !member.assignment().isEmpty();
            });
    return member;
  }

  void stopCopying() {
    mirrorMaker.kill();
    mirrorMaker.ended().join();
  }

  @Override
  public void close() {
    stopCopying();
    kafka.close();
  }
}
