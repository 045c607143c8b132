package io.hamstring.contract.report;

import java.time.Instant;

/**
 * Reports that a worker could not resume a partition at its committed offset or current position.
 *
 * @param from the offset at which the worker should have resumed, or -1 if there is none
 * @param to the offset at which the worker resumed
 */
public record OffsetJump(Kind kind, String topic, int partition, long from, long to, Instant at) {

  /** The causes of offset jumps. */
  public enum Kind {
    /**
     * The group had no offset, so the reset policy applied. This is normal for a new group or
     * partition.
     */
    NO_COMMITTED_OFFSET,
    /**
     * The group had no offset and had to start at the beginning, but the first records had already
     * been deleted.
     */
    DELETED_BEFORE_FIRST_READ,
    /**
     * The group had no offset, although this worker had seen one. The worker resumed at the last
     * offset that it had seen.
     */
    OFFSET_VANISHED,
    /** Records were deleted before the group read them. */
    RECORDS_DELETED,
    /** The log ends before the offset, or diverges from the records already consumed. */
    LOG_TRUNCATED,
    /** The topic was deleted and created again. */
    TOPIC_RECREATED
  }
}
