package io.hamstring.operator.telemetry;

import java.util.Collection;
import java.util.List;

/**
 * Where one poll has found a group in a partition, or in all partitions together.
 *
 * @param committed negative if the group has no offset
 * @param isOfWorker whether the offset has the metadata of a worker in this cluster
 */
record GroupPosition(
    ReachedOffset reached, long committed, MaybeUnknownLong logEnd, boolean isOfWorker) {

  /** The origins of the poll must be known. */
  static GroupPosition of(StageObservation poll, Partition partition) {
    var origins = poll.origins();
    var metadata = origins.of(partition);
    var topicId = origins.topicIds().getOrDefault(partition.topic(), "");
    var offsets = poll.partitions().get(partition);
    long committed = offsets.committed().value();
    var isOfWorker = metadata.isOfWorker() && !metadata.isOfAnotherCluster(origins.clusterId());
    // Only a worker's offset proves that the log has ever been so long.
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

  /** Whether the offset is lower, and neither one of Kafka's tools nor a request has set it. */
  boolean hasFallenFrom(ReachedOffset former) {
    return reached.isInSameTopicAs(former)
        && hasOffset()
        && committed < former.offset()
        && isOfWorker
        && !reached.hasRequestAfter(former);
  }
}
