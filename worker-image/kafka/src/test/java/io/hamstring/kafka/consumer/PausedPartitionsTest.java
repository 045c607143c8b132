package io.hamstring.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.common.AuthorizationHints;
import io.hamstring.kafka.leader.CurrentLogEndReader;
import io.hamstring.kafka.leader.LeaderProbe;
import io.hamstring.kafka.leader.StaleLeaderWatch;
import io.hamstring.kafka.runtime.DaemonExecutors;
import io.hamstring.recovery.client.RebalanceListener;
import io.hamstring.stage.Partition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Pauses and resumes partitions at random while the client may keep only one response for them. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class PausedPartitionsTest {

  private static final int PARTITIONS = 5;
  private static final int RECORDS = 400;
  private static final String VALUE = "ten bytes.";

  @TempDir Path folder;
  private final TestKafka kafka;

  PausedPartitionsTest(TestKafka kafka) {
    this.kafka = kafka;
  }

  @ParameterizedTest
  @EnumSource
  void eachRecordIsReturnedOnceAndInOrder(GroupProtocol protocol) {
    var topic = kafka.createTopic(PARTITIONS);
    for (int partition = 0; partition < PARTITIONS; partition++) {
      kafka.write(
          topic,
          partition,
          IntStream.range(0, RECORDS).mapToObj(i -> VALUE).toArray(String[]::new));
    }
    var consumer = consumer(protocol, topic);
    var random = new Random(7);
    var paused = new HashSet<Partition>();
    var offsets = new TreeMap<Partition, List<Long>>();
    long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
    try {
      while (offsets.values().stream().mapToInt(List::size).sum() < PARTITIONS * RECORDS) {
        assertThat(System.nanoTime()).as(() -> "read in time: " + offsets).isLessThan(end);
        var records = consumer.poll(Duration.ofMillis(paused.isEmpty() ? 10 : 0)).records();
        assertThat(records.keySet()).noneMatch(paused::contains);
        records.forEach(
            (partition, fetched) -> {
              assertThat(fetched).hasSizeLessThanOrEqualTo(5);
              var read = offsets.computeIfAbsent(partition, each -> new ArrayList<>());
              fetched.forEach(record -> read.add(record.offset()));
            });
        for (var partition : offsets.keySet()) {
          if (random.nextInt(4) == 0) {
            if (paused.remove(partition)) {
              consumer.resume(Set.of(partition));
            } else {
              paused.add(partition);
              consumer.pause(Set.of(partition));
            }
          }
        }
      }
    } finally {
      consumer.close(Duration.ofSeconds(5));
    }

    var all = LongStream.range(0, RECORDS).boxed().toList();
    assertThat(offsets.values()).allSatisfy(read -> assertThat(read).isEqualTo(all));
  }

  /** Each poll returns at most 8 records, and at most 5 because of their size. */
  private KafkaGroupConsumer consumer(GroupProtocol protocol, String topic) {
    var settings =
        TestWorkerSettings.readingFrom(kafka.broker().internalServers(), protocol, topic);
    var reader =
        new KafkaOffsetReader(
            Admin.create(Map.of("bootstrap.servers", kafka.broker().internalServers())),
            settings.group(),
            List.of(topic));
    var consumer =
        new KafkaGroupConsumer(
            new BoundedConsumer(
                Map.of(
                    "bootstrap.servers",
                    kafka.broker().internalServers(),
                    "group.id",
                    settings.group(),
                    "group.protocol",
                    protocol.id(),
                    "auto.offset.reset",
                    "earliest",
                    "enable.auto.commit",
                    false,
                    "fetch.max.bytes",
                    1_000,
                    "max.poll.records",
                    8),
                5 * VALUE.length(),
                () -> {}),
            reader,
            new OffsetSnapshotReader(reader, reader.admin()),
            new CurrentLogEndReader(Map::of),
            new StaleLeaderWatch(
                new LeaderProbe(Map::of),
                DaemonExecutors.named("probe"),
                brokers -> {},
                System.nanoTime()),
            new FetchCrashes(folder, Long.MAX_VALUE, System::nanoTime),
            new BatchScans(Map::of, DaemonExecutors.named("scan")),
            new BatchwiseReader(Map::of, 1),
            new InputTopicIds(reader),
            8,
            1,
            Duration.ofSeconds(30),
            AuthorizationHints.of(settings.settings(), TestWorkerSettings.incarnation("pod")),
            (memberId, waiting) -> {},
            () -> {});
    consumer.subscribe(new IgnoredRebalances());
    return consumer;
  }

  private static final class IgnoredRebalances implements RebalanceListener {
    @Override
    public void onPartitionsAssigned(Set<Partition> added) {}

    @Override
    public void onPartitionsRevoked(Set<Partition> revoked) {}

    @Override
    public void onPartitionsLost(Set<Partition> lost) {}
  }
}
