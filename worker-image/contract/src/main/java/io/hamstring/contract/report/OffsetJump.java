package io.hamstring.contract.report;

import java.time.Instant;

/**
 * A worker could not simply continue a partition at its committed offset or its position.
 *
 * @param from the offset at which it should have continued, or -1 if there is none
 * @param to the offset at which it continued
 */
public record OffsetJump(Kind kind, String topic, int partition, long from, long to, Instant at) {

  /** The causes of jumps. */
  public enum Kind {
    /**
     * The group had no offset, so the reset policy applied. This is normal for a new group or
     * partition.
     */
    NO_COMMITTED_OFFSET,
    /**
     * The group had no offset and had to read everything, but the first records were already
     * deleted.
     */
    DELETED_BEFORE_FIRST_READ,
    /**
     * The group had no offset, although this worker had seen one. It continued at the one that it
     * knew.
     */
    OFFSET_VANISHED,
    /** Records were deleted before the group read them. */
    RECORDS_DELETED,
    /** The log ends before the offset. */
    LOG_TRUNCATED,
    /** The topic was deleted and created again. */
    TOPIC_RECREATED
  }
}
