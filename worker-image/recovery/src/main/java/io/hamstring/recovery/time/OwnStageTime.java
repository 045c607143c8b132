package io.hamstring.recovery.time;

import static io.hamstring.stage.internal.DueQueue.NO_TIME;

import io.hamstring.contract.report.TimeReport.StageTime;
import io.hamstring.recovery.client.TimeReader;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The committed times of all partitions of the worker's own stage. Those of other workers are read
 * from the group's offsets, and the worker's own count as soon as they are committed. Used by the
 * loop thread only.
 */
final class OwnStageTime {

  /** While a partition has just used up its allowance, each read can release it. */
  private static final Duration PACED_INTERVAL = Duration.ofMillis(50);

  /** Without outputs, only the report needs the times. */
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);

  private static final Duration RECENTLY = Duration.ofSeconds(2);

  private final LoopContext context;
  private final String group;
  private final RepeatedRead read;
  private List<String> inputs = List.of();
  private PublishedTimes published = PublishedTimes.UNKNOWN;
  private final Map<Partition, Long> times = new HashMap<>();

  /**
   * The latest time that the list of partitions supports. A partition that was added after the read
   * can have records from then on.
   */
  private long horizon = NO_TIME;

  private Partition lowest;
  private long lowestTime = NO_TIME;
  private long secondLowestTime = NO_TIME;
  private boolean isInUse;
  private long exhaustedAt;

  OwnStageTime(LoopContext context, String group) {
    this.context = context;
    this.group = group;
    this.read = new RepeatedRead(context);
    this.exhaustedAt = context.nanos() - RECENTLY.toNanos();
  }

  /** Sets the stage's input topics. The times are unknown until they were read for these topics. */
  void configure(List<String> topics) {
    if (!topics.equals(inputs)) {
      inputs = topics;
      accept(PublishedTimes.UNKNOWN, NO_TIME);
      read.expedite();
    }
  }

  /** The number of the stage's partitions; 0 before the first read. */
  int partitionCount() {
    return times.size();
  }

  /** The lowest time of all partitions but this one, up to the {@link #horizon}. */
  long lowestBesides(Partition partition) {
    return Math.min(horizon, partition.equals(lowest) ? secondLowestTime : lowestTime);
  }

  /** Notes that a partition has written outputs or is paced, so that the times must be recent. */
  void used() {
    isInUse = true;
  }

  /** Notes that a partition has just used up its allowance. */
  void exhausted() {
    exhaustedAt = context.nanos();
  }

  /** Takes the times that the worker itself has committed. */
  void update(Collection<PartitionState> partitions) {
    boolean hasChanged = false;
    for (var partition : partitions) {
      var known = times.get(partition.partition);
      if (known != null && partition.progress.committedTime() > known) {
        times.put(partition.partition, partition.progress.committedTime());
        hasChanged = true;
      }
    }
    if (hasChanged) {
      findLowest();
    }
  }

  long nanosUntilDue() {
    if (context.nanos() - exhaustedAt < RECENTLY.toNanos()) {
      return read.nanosUntilDue(PACED_INTERVAL);
    }
    return read.nanosUntilDue(isInUse ? InputTimes.INTERVAL : IDLE_INTERVAL);
  }

  void read(TimeReader reader) {
    isInUse = false;
    var earlier = published;
    var topics = inputs;
    long clock = context.now().toEpochMilli();
    read.start(
        () -> earlier.readAgain(reader, group, topics),
        result -> {
          if (topics.equals(inputs)) {
            accept(result, result.failure() == null ? Math.max(clock, result.time()) : horizon);
          }
        });
  }

  private void accept(PublishedTimes result, long newHorizon) {
    published = result;
    horizon = newHorizon;
    times.clear();
    times.putAll(result.byPartition());
    findLowest();
  }

  private void findLowest() {
    lowest = null;
    lowestTime = Long.MAX_VALUE;
    secondLowestTime = Long.MAX_VALUE;
    times.forEach(
        (partition, time) -> {
          secondLowestTime = Math.min(secondLowestTime, Math.max(time, lowestTime));
          if (time < lowestTime) {
            lowest = partition;
            lowestTime = time;
          }
        });
  }

  StageTime report() {
    return published.report(null);
  }
}
