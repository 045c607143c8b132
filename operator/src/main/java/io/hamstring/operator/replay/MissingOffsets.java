package io.hamstring.operator.replay;

import io.hamstring.contract.offsets.CommitMetadata;
import io.hamstring.operator.message.ReportedText;
import io.hamstring.operator.spec.ReplayRequest.Action;
import io.hamstring.operator.telemetry.GroupHistory;
import io.hamstring.operator.telemetry.Partition;
import java.util.List;
import java.util.Map;

/**
 * Handles the partitions in which a replayed stage has no committed offset. It describes where the
 * stage starts in them, and counts the records that it will read there. The stage may already have
 * processed all of these records before its offsets were lost.
 *
 * @param committed the group's offsets
 */
record MissingOffsets(Map<Partition, StageGroup.Offset> committed) {

  private static final int MAX_NAMED = 3;

  /**
   * Returns the replay with a higher record count. For each partition without a committed offset,
   * the records up to the log end are added.
   */
  Replay counted(Replay replay, StageGroup group) {
    var starts = startsOf(replay);
    if (starts.isEmpty()) {
      return replay;
    }
    var logs =
        group.logs(starts.stream().map(move -> move.partition().topic()).distinct().toList());
    return replay.withMoreRecords(
        starts.stream()
            .mapToLong(move -> logs.get(move.partition()).end() - Math.max(move.from(), move.to()))
            .filter(records -> records > 0)
            .sum());
  }

  /**
   * The text to append to the {@link ReplayEffect}; empty if every partition has a committed
   * offset.
   */
  String describe(Replay replay, GroupHistory groupHistory) {
    var starts = startsOf(replay);
    if (starts.isEmpty()) {
      return "";
    }
    var isHeldBack =
        replay.action() == Action.FROM_TIME
            && starts.stream()
                .anyMatch(
                    move -> move.to() == move.from() && !groupHistory.isLost(move.partition()));
    var offsets = starts.stream().map(move -> "offset " + move.to() + " of " + move.partition());
    return ". Without a committed offset from its workers, the stage begins at "
        + ReportedText.listed(offsets.toList(), MAX_NAMED)
        + (isHeldBack
            ? ", because fromTime skips no record. Records that you skip with"
                + " kafka-consumer-groups.sh --reset-offsets produce no output"
            : "");
  }

  /** The moves that set the first offset of a partition. */
  List<Replay.Move> startsOf(Replay replay) {
    return replay.action().isRewind()
        ? replay.moves().stream().filter(move -> hadNoOffset(move.partition(), replay)).toList()
        : List.of();
  }

  /**
   * Whether the partition had no committed offset before this replay. An offset that only this
   * replay has committed does not count. Such an offset exists if the operator was interrupted
   * after the commit and now repeats the step.
   */
  private boolean hadNoOffset(Partition partition, Replay replay) {
    if (!committed.containsKey(partition)) {
      return true;
    }
    var metadata = CommitMetadata.parse(committed.get(partition).metadata());
    return metadata.request().equals(replay.id()) && !metadata.isOfWorker();
  }
}
