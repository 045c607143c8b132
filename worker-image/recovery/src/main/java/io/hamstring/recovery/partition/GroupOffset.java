package io.hamstring.recovery.partition;

import io.hamstring.contract.offsets.CrashMark;
import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.Position;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.Partition;
import java.util.Optional;

/**
 * The offset that the group has committed for an assigned partition, with its metadata. Read-only
 * for other packages. Used by the loop thread only.
 */
public final class GroupOffset {

  private final String group;
  private final Partition partition;

  private Position committed;

  /** Where a partition without a usable offset starts, until that is committed; otherwise null. */
  private Position start;

  private OffsetMetadata metadata = OffsetMetadata.NONE;

  /** The offset as described to the stage; created lazily. */
  private InputPosition inputPosition;

  GroupOffset(String group, Partition partition) {
    this.group = group;
    this.partition = partition;
  }

  void continueFrom(Position found, OffsetMetadata foundMetadata) {
    committed = found;
    metadata = limitedTo(found, foundMetadata);
  }

  void startAt(Position chosen, OffsetMetadata firstMetadata) {
    start = chosen;
    metadata = limitedTo(chosen, firstMetadata);
  }

  void batchCommitted(InFlightBatch batch) {
    committed = batch.nextPosition();
  }

  void offsetCommitted(CommittedOffset to) {
    committed = to.position();
    metadata = limitedTo(committed, OffsetMetadata.parse(to.metadata()));
    start = null;
    inputPosition = null;
  }

  private static OffsetMetadata limitedTo(Position position, OffsetMetadata found) {
    return found.with(found.deliveries().before(position.offset()));
  }

  /** The committed position; null until the group has an offset that this worker can use. */
  public Position committed() {
    return committed;
  }

  /** The partition's start position, until it is committed. */
  Optional<Position> uncommittedStart() {
    return Optional.ofNullable(start);
  }

  /** The offset to which the committed state belongs. */
  public long stateOffset() {
    return (committed == null ? start : committed).offset();
  }

  OffsetMetadata metadata() {
    return metadata;
  }

  /** The topic ID of the committed offset, or empty if it is unknown. */
  public String topicId() {
    return metadata.topicId();
  }

  /** The committed offset as described to the stage. The start position must be known. */
  public InputPosition inputPosition() {
    if (inputPosition == null) {
      inputPosition = inputPosition(group, partition, stateOffset(), metadata);
    }
    return inputPosition;
  }

  /** Describes a committed offset to its stage. */
  public static InputPosition inputPosition(
      String group, Partition partition, long offset, OffsetMetadata metadata) {
    return new InputPosition(
        group,
        partition,
        metadata.topicId(),
        offset,
        metadata.deliveries().end(),
        ReplayMetadata.rewindIn(metadata.requests())
            .map(rewind -> new InputPosition.Rewind(rewind.number(), rewind.offset()))
            .orElse(InputPosition.Rewind.NONE),
        Math.max(-1, metadata.deliveries().first()),
        metadata.lookBackFrom());
  }

  /** The committed offset with its metadata unchanged. */
  CommittedOffset stored() {
    return new CommittedOffset(committed, metadata.encoded());
  }

  /** Whether a commit of this offset would change nothing. */
  public boolean isStored(CommittedOffset offset) {
    return stored().equals(offset);
  }

  /**
   * Whether Kafka's offset is lower than the one that this worker knows to be committed.
   *
   * @param inKafka null if the group has no offset
   */
  public boolean isAheadOf(CommittedOffset inKafka) {
    return committed != null && inKafka != null && inKafka.position().offset() < committed.offset();
  }

  /** An offset that differs from the committed one only in its position and its crash mark. */
  CommittedOffset with(Position position, CrashMark mark) {
    return new CommittedOffset(position, metadata.with(mark).encoded());
  }
}
