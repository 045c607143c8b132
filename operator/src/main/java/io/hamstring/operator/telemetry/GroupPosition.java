package io.hamstring.operator.telemetry;

import java.util.Collection;
import java.util.List;

/**
 * A consumer group's position at one poll, either in one partition or summed over all partitions.
 *
 * @param reached the committed offset, capped at the log end unless a worker committed it in this
 *     same topic
 * @param committed negative if the group has no offset
 * @param isOfWorker whether the offset's metadata shows that a worker committed it in this Kafka
 *     cluster
 */
record GroupPosition(
    ReachedOffset reached, long committed, MaybeUnknownLong logEnd, boolean isOfWorker) {

  /** Reads the position in one partition. The poll's {@link OffsetOrigins} must be known. */
  static GroupPosition of(StageObservation poll, Partition partition) {
    var origins = poll.origins();
    var metadata = origins.of(partition);
    var topicId = origins.topicIds().getOrDefault(partition.topic(), "");
    var offsets = poll.partitions().get(partition);
    long committed = offsets.committed().value();
    var isOfWorker = metadata.isOfWorker() && !metadata.isOfAnotherCluster(origins.clusterId());
    // Only an offset committed by a worker proves that the log ever reached that offset.
    long reached =
        isOfWorker && metadata.topicId().equals(topicId)
            ? committed
            : Math.min(committed, offsets.logEnd().toOptional().orElse(0));
    return new GroupPosition(
        new ReachedOffset(Math.max(0, reached), topicId, metadata.request(), metadata.rewind()),
        committed,
        offsets.logEnd(),
        isOfWorker);
  }

  static GroupPosition sumOf(Collection<GroupPosition> all) {
    var withOffset = all.stream().filter(GroupPosition::hasOffset).toList();
    return new GroupPosition(
        ReachedOffset.sumOf(all.stream().map(GroupPosition::reached).toList()),
        withOffset.stream().mapToLong(GroupPosition::committed).reduce(Long::sum).orElse(-1),
        sumOfEnds(all.stream().map(GroupPosition::logEnd).toList()),
        withOffset.stream().allMatch(GroupPosition::isOfWorker));
  }

  private static MaybeUnknownLong sumOfEnds(List<MaybeUnknownLong> ends) {
    return ends.stream()
        .reduce((sum, end) -> end.isKnown() ? sum.map(before -> before + end.value()) : end)
        .orElseGet(() -> MaybeUnknownLong.unknown("no partition is known yet"));
  }

  boolean hasOffset() {
    return committed >= 0;
  }

  boolean logEndsBefore(ReachedOffset former) {
    return reached.isInSameTopicAs(former) && logEnd.isKnown() && logEnd.value() < former.offset();
  }

  /**
   * Whether the committed offset has moved back, although neither a Kafka tool nor a replay request
   * has set it.
   */
  boolean hasFallenFrom(ReachedOffset former) {
    return reached.isInSameTopicAs(former)
        && hasOffset()
        && committed < former.offset()
        && isOfWorker
        && !reached.hasRequestAfter(former);
  }
}
