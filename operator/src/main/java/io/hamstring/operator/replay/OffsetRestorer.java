package io.hamstring.operator.replay;

import io.hamstring.operator.telemetry.GroupHistory;
import io.hamstring.operator.telemetry.Partition;
import java.util.List;
import java.util.TreeMap;

/** Writes a stage's expired offsets back, with their metadata. */
public final class OffsetRestorer {

  private OffsetRestorer() {}

  /**
   * Commits the restorable offsets, and returns their partitions. Kafka is read again, because a
   * user may have set an offset or replaced a topic since the last poll.
   *
   * @throws ReplayException if Kafka does not respond or refuses a request
   */
  public static List<Partition> restore(GroupHistory history, StageGroup group) {
    var expired = history.restorable();
    var logs = group.logs(expired.keySet().stream().map(Partition::topic).distinct().toList());
    var existing = group.stableOffsets();
    var offsets = new TreeMap<Partition, StageGroup.Offset>();
    expired.forEach(
        (partition, last) -> {
          var log = logs.get(partition);
          if (!existing.containsKey(partition)
              && log != null
              && log.topicId().equals(last.topicId())
              && log.end() >= last.logEnd()) {
            offsets.put(partition, new StageGroup.Offset(last.offset(), last.metadata()));
          }
        });
    if (!offsets.isEmpty()) {
      group.commit(offsets);
    }
    return List.copyOf(offsets.keySet());
  }
}
