package io.hamstring.recovery.partition;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.report.OffsetJump.Kind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.partition.StartDecision.Reset;
import io.hamstring.recovery.partition.StartDecision.Resume;
import io.hamstring.recovery.partition.StartDecision.Validate;
import io.hamstring.stage.Partition;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides from which position a partition is read. All methods are pure functions, and expect a
 * verified log end in the snapshot.
 *
 * <p>Only the high watermark or the leader epoch shows a truncation, because an open transaction
 * holds back the last stable offset.
 */
record StartOffsetPolicy(OffsetReset reset, boolean hasLookBack) {

  /**
   * What the worker knows about a partition, apart from the brokers' response.
   *
   * @param firstTopicId the first ID that the worker has seen for the topic, or null
   * @param wasInOtherCluster whether the worker has seen the partition in another Kafka cluster
   * @param formerOffset the committed offset when the worker last released the partition
   * @param lostPosition the out-of-range or divergent offset that the consumer has reported
   * @param hasFetched whether the consumer has fetched from the committed offset
   */
  record LocalView(
      String firstTopicId,
      boolean wasInOtherCluster,
      Optional<Long> formerOffset,
      Optional<Long> lostPosition,
      boolean hasFetched) {}

  /**
   * Decides the start of a newly assigned partition.
   *
   * @throws KafkaCallException if there is no committed offset and the reset policy is {@code
   *     none}, or the partition may be a copy of one that the group has read in another cluster
   */
  StartDecision decide(Partition partition, OffsetSnapshot snapshot, LocalView local) {
    var committed = snapshot.committed().get(partition);
    var topic = snapshot.topic(partition.topic());
    // Deleting a topic also deletes its committed offsets, so a recreated topic may have none. In
    // that case, compare the topic ID with the first ID that this worker saw.
    boolean isRecreated =
        committed == null
            ? local.formerOffset().isEmpty()
                && !topic.id().isEmpty()
                && !topic.id().equals(local.firstTopicId())
            : OffsetMetadata.parse(committed.metadata())
                .isOfAnotherTopic(snapshot.clusterId(), topic.id());
    if (isRecreated) {
      var range = snapshot.ranges().get(partition);
      if (local.wasInOtherCluster() && range.end() > range.start()) {
        throw ProblemCode.CLUSTER_REPLACED.attachTo(
            new KafkaCallException(
                FailureKind.MISCONFIGURED,
                "the address now leads to another Kafka cluster, in which "
                    + partition
                    + " has records but no committed offset, so they may have been processed already;"
                    + " fix the address, or set the group's offsets there",
                null));
      }
      var start = Position.at(range.start());
      return new Reset(
          new PositionChange(Kind.TOPIC_RECREATED, -1, start),
          OffsetMetadata.NONE.withTopic(snapshot.clusterId(), topic.id(), topic.partitions()));
    }
    return committed == null
        ? withoutCommit(partition, snapshot, local)
        : fromCommit(partition, snapshot, local);
  }

  /**
   * Returns the partitions whose committed offsets determine where {@code partition} starts: the
   * partition itself, and sometimes partition 0 of the topic. A reset policy other than {@code
   * earliest} skips existing records, but only if the group has no offsets for the topic. If the
   * snapshot shows no such offsets, partition 0 is included to confirm that there are none.
   */
  Set<Partition> dependsOn(Partition partition, OffsetSnapshot snapshot) {
    boolean maySkipRecords =
        reset != OffsetReset.EARLIEST
            && partition.number() > 0
            && initialPartitionCount(snapshot, partition.topic()).isEmpty();
    return maySkipRecords
        ? Set.of(partition, new Partition(partition.topic(), 0))
        : Set.of(partition);
  }

  /**
   * Whether the committed leader epoch does not belong to this log. Other clients commit arbitrary
   * epochs, the epochs of another cluster are unrelated, and a restored log can lack the latest
   * ones.
   */
  static boolean hasForeignEpoch(Partition partition, OffsetSnapshot snapshot) {
    var committed = snapshot.committed().get(partition);
    if (committed == null || committed.position().leaderEpoch() < 0) {
      return false;
    }
    var stored = OffsetMetadata.parse(committed.metadata());
    return stored.topicId().isEmpty()
        || stored.isOfAnotherCluster(snapshot.clusterId())
        || snapshot.hasEpochAboveLeader(partition);
  }

  /**
   * Decides where a partition continues after its position went out of range.
   *
   * @param lostPosition the out-of-range or divergent offset
   * @return empty if the log contains the position after all
   */
  static Optional<PositionChange> intoRange(
      Partition partition, OffsetSnapshot snapshot, Position fetched, long lostPosition) {
    long to = snapshot.ranges().get(partition).nearest(lostPosition);
    long from = Math.max(lostPosition, fetched.offset());
    if (to >= from) {
      return to == from
          ? Optional.empty()
          : Optional.of(new PositionChange(Kind.RECORDS_DELETED, from, Position.at(to)));
    }
    // If the logs diverge, give the new position the next leader epoch. This marks it as newer than
    // the outdated position, although its offset is lower.
    boolean isDivergence = to == lostPosition && hasLaterLeader(partition, snapshot, fetched);
    var position = isDivergence ? new Position(to, fetched.leaderEpoch() + 1) : Position.at(to);
    return Optional.of(new PositionChange(Kind.LOG_TRUNCATED, from, position));
  }

  private StartDecision fromCommit(Partition partition, OffsetSnapshot snapshot, LocalView local) {
    var committed = snapshot.committed().get(partition);
    var topic = snapshot.topic(partition.topic());
    long offset = committed.position().offset();
    var position =
        hasForeignEpoch(partition, snapshot) ? Position.at(offset) : committed.position();
    boolean leaderKnows = hasLaterLeader(partition, snapshot, position);
    long unchanged = leaderKnows ? local.lostPosition().orElse(offset) : offset;
    var truncation =
        intoRange(partition, snapshot, position, unchanged)
            .filter(change -> change.to().offset() < offset);
    // A look-back seeks to earlier records, which bypasses the consumer's truncation check. The
    // committed position must therefore be validated first, unless the consumer has already fetched
    // from it.
    boolean mayHideTruncation =
        hasLookBack && !local.hasFetched() && snapshot.ranges().get(partition).end() > offset;
    if (leaderKnows
        && local.lostPosition().isEmpty()
        && (truncation.isPresent() || mayHideTruncation)) {
      return new Validate(position);
    }
    var metadata =
        OffsetMetadata.parse(committed.metadata())
            .inTopic(snapshot.clusterId(), topic.id(), topic.partitions());
    return truncation.isPresent()
        ? new Reset(truncation.get(), metadata)
        : new Resume(position, metadata);
  }

  /**
   * Whether the leader's epoch is higher than the position's. An equal epoch proves nothing,
   * because a restored broker can reuse an epoch.
   */
  private static boolean hasLaterLeader(
      Partition partition, OffsetSnapshot snapshot, Position position) {
    return position.leaderEpoch() >= 0 && snapshot.leaderEpoch(partition) > position.leaderEpoch();
  }

  private Reset withoutCommit(Partition partition, OffsetSnapshot snapshot, LocalView local) {
    var range = snapshot.ranges().get(partition);
    var topic = snapshot.topic(partition.topic());
    int count =
        reset == OffsetReset.EARLIEST
            ? topic.partitions()
            : initialPartitionCount(snapshot, partition.topic()).orElse(topic.partitions());
    boolean startsAtBeginning =
        reset == OffsetReset.EARLIEST || (count > 0 && partition.number() >= count);
    if (!startsAtBeginning && reset == OffsetReset.NONE) {
      throw new KafkaCallException(
          FailureKind.MISCONFIGURED,
          partition
              + " has no committed offset and autoOffsetReset is none; set it to earliest or"
              + " latest, or commit an offset for the group",
          null);
    }
    var start = Position.at(startsAtBeginning ? range.start() : range.end());
    PositionChange change;
    if (local.formerOffset().isPresent()) {
      // The group's offset has vanished, but this worker saw it committed earlier. Resume there,
      // because all records before it were processed.
      long former = local.formerOffset().get();
      change = new PositionChange(Kind.OFFSET_VANISHED, former, Position.at(range.nearest(former)));
    } else if (startsAtBeginning && start.offset() > 0) {
      change = new PositionChange(Kind.DELETED_BEFORE_FIRST_READ, 0, start);
    } else {
      change = new PositionChange(Kind.NO_COMMITTED_OFFSET, -1, start);
    }
    return new Reset(
        change, OffsetMetadata.NONE.withTopic(snapshot.clusterId(), topic.id(), count));
  }

  /**
   * The number of partitions that the topic had when the group first read it. Empty if the group
   * has no offsets for the topic.
   */
  private static OptionalInt initialPartitionCount(OffsetSnapshot snapshot, String topic) {
    var committed = new TreeMap<Partition, CommittedOffset>(snapshot.committed());
    committed.keySet().removeIf(sibling -> !sibling.topic().equals(topic));
    var stored =
        committed.values().stream()
            .mapToInt(offset -> OffsetMetadata.parse(offset.metadata()).initialPartitionCount())
            .filter(count -> count > 0)
            .min();
    return stored.isPresent()
        ? stored
        : committed.keySet().stream().mapToInt(partition -> partition.number() + 1).max();
  }
}
