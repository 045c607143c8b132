package io.hamstring.recovery.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.client.PollResult;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimestampOrderTest {

  private static final List<Partition> PARTITIONS =
      IntStream.range(0, 6).mapToObj(number -> new Partition("in", number)).toList();
  private static final Partition FIRST = PARTITIONS.get(0);
  private static final Partition SECOND = PARTITIONS.get(1);

  private final AssignedPartitions assigned = TestPartitions.create(50, true);
  private final Map<Partition, List<InputRecord>> logs = new HashMap<>();
  private long now;

  @BeforeEach
  void assign() {

    assigned.add(Set.copyOf(PARTITIONS), Instant.EPOCH);
    for (var each : assigned.all()) {
      logs.put(each.partition, new ArrayList<>());
      TestPartitions.run(each, 0);
    }
  }

  /** A poll returns the records of one partition, and a producer without keys writes runs. */
  @ParameterizedTest
  @ValueSource(ints = {1, 40, 700})
  void aBacklogIsMergedInLargeBatches(int run) {
    var random = new Random(run);
    for (int time = 0; time < 42_000; time += run) {
      produce(PARTITIONS.get(random.nextInt(PARTITIONS.size())), time, run);
    }

    var batches = new ArrayList<List<Long>>();
    for (int i = 0; i < 120; i++) {
      poll(PARTITIONS.get(i % PARTITIONS.size()), 2_000);
      batches.addAll(takeAll());
    }

    long newest = 0;
    for (var batch : batches) {
      assertThat(newest - batch.get(0)).as("records by which a batch is late").isLessThan(500);
      newest = Math.max(newest, batch.get(batch.size() - 1));
    }
    assertThat(batches.stream().mapToInt(List::size).sum()).isEqualTo(42_000);
    assertThat(batches).hasSizeLessThan(42_000 / 25);
  }

  @Test
  void aPartitionThatDeliversNothingDelaysTheOthersOnlyOnce() {
    produce(FIRST, 0, 10);
    produce(SECOND, 100, 600);

    poll(SECOND, 300);
    assertThat(takeAll()).isEmpty();
    now += Duration.ofMillis(500).toNanos();
    assertThat(takeAll()).hasSize(6);
    poll(SECOND, 300);
    assertThat(takeAll()).hasSize(6);
  }

  @Test
  void nothingWaitsWithoutABacklog() {
    produce(SECOND, 100, 300);
    poll(SECOND, 300);
    assertThat(takeAll()).hasSize(6);

    produce(FIRST, 500, 1);
    produce(SECOND, 600, 1);
    poll(SECOND, 1);
    assertThat(takeAll()).containsExactly(List.of(600L));
  }

  @Test
  void aRecordFromTheFutureDoesNotStopItsPartition() {
    produce(FIRST, Long.MAX_VALUE / 2, 1);
    produce(SECOND, 0, 1_000);
    poll(FIRST, 1);
    poll(SECOND, 1_000);

    assertThat(take()).startsWith(0L);
    now += Duration.ofSeconds(5).toNanos();
    assertThat(take()).containsExactly(Long.MAX_VALUE / 2);
  }

  private void produce(Partition partition, long firstTime, int count) {
    var log = logs.get(partition);
    for (int i = 0; i < count; i++) {
      log.add(new Input(partition, log.size(), firstTime + i, null, new byte[0]));
    }
  }

  private void poll(Partition partition, int maxRecords) {
    int from = position(partition);
    int to = Math.min(logs.get(partition).size(), from + maxRecords);
    var records = List.copyOf(logs.get(partition).subList(from, to));
    var result =
        new PollResult(Map.of(partition, records), Map.of(partition, Position.at(to)), Map.of());
    assigned.addRecords(result, now);
    assigned.scheduler.noteLag(
        result, each -> OptionalLong.of(logs.get(each).size() - position(each)));
  }

  private int position(Partition partition) {
    return (int) assigned.find(partition).orElseThrow().input.position().offset();
  }

  private List<List<Long>> takeAll() {
    var batches = new ArrayList<List<Long>>();
    for (var batch = take(); !batch.isEmpty(); batch = take()) {
      batches.add(batch);
    }
    return batches;
  }

  /** The timestamps of the next batch; empty if there is none. */
  private List<Long> take() {
    var turn = TestPartitions.startCall(assigned, now);
    if (turn == null) {
      return List.of();
    }
    var records = TestPartitions.finish(assigned, turn).batch().records();
    return records.stream().map(InputRecord::timestamp).toList();
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Input(Partition partition, long offset, long timestamp, byte[] key, byte[] value)
      implements InputRecord {}
}
