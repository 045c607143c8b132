package io.hamstring.operator.telemetry;

import java.time.Instant;
import java.util.Optional;

/**
 * The last offset that a consumer group had in a partition, and what has become of it.
 *
 * @param offset negative if only an earlier operator process has read it
 * @param metadata null if the offset must not be written back, because it may be outdated
 * @param logEnd the highest last stable offset that was read
 * @param since when the operator first saw an offset above 0 in this log, or null
 * @param missingAt when the offset was found to be missing; null while Kafka has it
 */
public record LastOffset(
    long offset,
    String metadata,
    String topicId,
    long logEnd,
    Instant since,
    Fate fate,
    Instant missingAt) {

  /** What has become of an offset. */
  public enum Fate {
    PRESENT,
    EXPIRED,
    /** The offset has expired or was deleted, and the group's history is too short to tell. */
    UNEXPLAINED,
    /** The address leads to another cluster, which does not have the offset. */
    CLUSTER_REPLACED,
    /** The offset has vanished in a way that does not keep workers from starting. */
    DELETED;

    boolean stopsStage() {
      return this != PRESENT && this != DELETED;
    }
  }

  boolean isRestorable() {
    return fate == Fate.EXPIRED && metadata != null;
  }

  boolean isLost() {
    return fate.stopsStage() && !isRestorable();
  }

  /**
   * The partition's entry after a poll; empty if there is nothing to remember.
   *
   * @param before null if the partition has no entry
   * @param ifMissing the fate of an offset that this poll is the first to miss
   */
  static Optional<LastOffset> after(
      StageObservation poll, Partition partition, LastOffset before, Fate ifMissing) {
    var found = poll.partitions().get(partition);
    var topicId = poll.origins().topicIds().getOrDefault(partition.topic(), "");
    var isSameTopic = before != null && before.topicId.equals(topicId);
    long end = found.lastStable().toOptional().orElse(isSameTopic ? before.logEnd : 0);
    long logEnd = found.logEnd().toOptional().orElse(Long.MAX_VALUE);
    // A shorter log belongs to a new topic, which has no offsets to lose.
    var since = before != null && logEnd >= Math.max(1, before.offset) ? before.since : null;
    long committed = found.committed().value();
    if (committed >= 0) {
      var metadata = poll.origins().unusedMetadata().get(partition);
      var first = since == null && committed > 0 ? poll.at() : since;
      return Optional.of(
          new LastOffset(committed, metadata, topicId, end, first, Fate.PRESENT, null));
    }
    if (before == null) {
      return Optional.empty();
    }
    var fate = before.fateIn(poll, topicId, ifMissing, end, logEnd == 0);
    var metadata = before.isIntact(fate, topicId, end) ? before.metadata : null;
    var missingAt = before.fate == Fate.PRESENT ? poll.at() : before.missingAt;
    return Optional.of(
            new LastOffset(before.offset, metadata, topicId, end, since, fate, missingAt))
        .filter(last -> last.fate != Fate.DELETED || last.since != null);
  }

  /** What has become of this offset, which the poll misses. */
  private Fate fateIn(
      StageObservation poll, String foundTopicId, Fate ifMissing, long end, boolean isLogEmpty) {
    var hasMoved = ifMissing == Fate.CLUSTER_REPLACED && fate != Fate.DELETED;
    var next = fate == Fate.PRESENT || hasMoved ? ifMissing : fate;
    var isIntact = isIntact(next, foundTopicId, end);
    var repeatsNothing = hasMoved ? offset == 0 : !topicId.equals(foundTopicId);
    var isRemembered = next != Fate.CLUSTER_REPLACED && isKnownToWorkers(poll, isIntact);
    return isRemembered || repeatsNothing || !isIntact && isLogEmpty ? Fate.DELETED : next;
  }

  /** Running workers resume from the offsets in their memory, if the cluster is the same. */
  private boolean isKnownToWorkers(StageObservation poll, boolean isIntact) {
    return poll.group().members().isEmpty()
        ? !isIntact && poll.hasStartedWorker()
        : fate == Fate.PRESENT || poll.hasStartedWorker();
  }

  /** Whether this offset can be written back to a log with this last stable offset. */
  private boolean isIntact(Fate next, String foundTopicId, long end) {
    return next == Fate.EXPIRED && metadata != null && !foundTopicId.isEmpty() && end >= logEnd;
  }
}
