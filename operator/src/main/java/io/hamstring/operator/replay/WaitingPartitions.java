package io.hamstring.operator.replay;

import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.telemetry.Partition;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The partitions in which a stage is blocked, with the offsets at which they are blocked.
 *
 * @param atRecord the partitions that are blocked by a record
 * @param forDecision the partitions that wait for a user to keep or discard their state, because
 *     the state does not match their offset or was written by an unproven version
 * @param batchEnds for the partitions that are blocked by a whole record batch, the offset after it
 * @param inLookBack the partitions that are blocked by a record before their committed offset,
 *     which the stage rereads to rebuild its state
 * @param atTimer the partitions that are blocked by a failing timer, with its ID
 */
record WaitingPartitions(
    Map<Partition, Long> atRecord,
    Map<Partition, Long> forDecision,
    Map<Partition, Long> batchEnds,
    Map<Partition, Long> inLookBack,
    Map<Partition, String> atTimer) {

  /**
   * Reconstructs which partitions were blocked when the request was validated, using the replay's
   * planned moves. The workers cannot report this any more, because they have been stopped.
   */
  static WaitingPartitions asChecked(Replay replay, ReplayRequest request) {
    var unmoved = new HashMap<Partition, Long>();
    replay.moves().stream()
        .filter(move -> move.from() == move.to())
        .forEach(move -> unmoved.put(move.partition(), move.from()));
    var atRecord = new HashMap<Partition, Long>();
    request.offsets().forEach(position -> atRecord.put(partitionOf(position), position.offset()));
    var batchEnds = new HashMap<Partition, Long>();
    var inLookBack = new HashMap<Partition, Long>();
    if (request.action() == ReplayRequest.Action.SKIP) {
      for (var move : replay.moves()) {
        batchEnds.put(move.partition(), move.to());
        if (atRecord.getOrDefault(move.partition(), move.from()) < move.from()) {
          inLookBack.put(move.partition(), atRecord.remove(move.partition()));
        }
      }
    } else {
      atRecord.keySet().retainAll(unmoved.keySet());
    }
    var atTimer = new HashMap<Partition, String>();
    request.timers().forEach(timer -> atTimer.put(partitionOf(timer), timer.id()));
    return new WaitingPartitions(atRecord, unmoved, batchEnds, inLookBack, atTimer);
  }

  /** Whether the record blocks its partition, as the next record or in a look-back. */
  boolean isBlockedAt(ReplayRequest.Position position) {
    return isNextRecordAt(position) || isLookBackBlockedAt(position);
  }

  boolean isNextRecordAt(ReplayRequest.Position position) {
    return atRecord.getOrDefault(partitionOf(position), -1L) == position.offset();
  }

  boolean isLookBackBlockedAt(ReplayRequest.Position position) {
    return Objects.equals(inLookBack.get(partitionOf(position)), position.offset());
  }

  /** The offset at which the stage continues if it skips the record at {@code position}. */
  long offsetAfter(ReplayRequest.Position position) {
    long next = position.offset() + 1;
    return isBlockedAt(position)
        ? Math.max(next, batchEnds.getOrDefault(partitionOf(position), next))
        : next;
  }

  static Partition partitionOf(ReplayRequest.TimerRef timer) {
    return new Partition(timer.topic(), timer.partition());
  }

  static Partition partitionOf(ReplayRequest.Position position) {
    return new Partition(position.topic(), position.partition());
  }
}
