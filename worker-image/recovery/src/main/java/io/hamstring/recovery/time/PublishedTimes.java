package io.hamstring.recovery.time;

import static io.hamstring.stage.internal.DueQueue.NO_TIME;

import io.hamstring.contract.offsets.TimeMark;
import io.hamstring.contract.report.TimeReport.StageTime;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.TimeReader;
import io.hamstring.stage.Partition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The times that the partitions of a stage had committed at one read.
 *
 * @param byPartition all partitions of the stage; {@code NO_TIME} for one that has not published
 * @param failure why a later read failed, or null
 */
record PublishedTimes(SortedMap<Partition, Long> byPartition, String failure) {

  static final PublishedTimes UNKNOWN = new PublishedTimes(new TreeMap<>(), null);

  /** Reads the times again, and keeps these if that fails. Waits for the brokers. */
  PublishedTimes readAgain(TimeReader reader, String group, List<String> inputs) {
    try {
      var times = new TreeMap<Partition, Long>();
      reader
          .offsetMetadata(group, inputs)
          .forEach((partition, text) -> times.put(partition, TimeMark.in(text).orElse(NO_TIME)));
      return new PublishedTimes(times, null);
    } catch (KafkaCallException failed) {
      return new PublishedTimes(byPartition, failed.getMessage());
    }
  }

  /** The time of the stage, which is the lowest of its partitions. */
  long time() {
    return lowest().map(Map.Entry::getValue).orElse(NO_TIME);
  }

  private Optional<Map.Entry<Partition, Long>> lowest() {
    return byPartition.entrySet().stream().min(Map.Entry.comparingByValue());
  }

  StageTime report(String stage) {
    var holder = lowest().map(Map.Entry::getKey);
    return new StageTime(
        stage,
        instantOf(time()),
        holder.map(Partition::topic).orElse(null),
        holder.map(Partition::number).orElse(-1),
        failure);
  }

  /** Null for an unknown time. */
  static Instant instantOf(long time) {
    return time <= 0 ? null : Instant.ofEpochMilli(time);
  }
}
