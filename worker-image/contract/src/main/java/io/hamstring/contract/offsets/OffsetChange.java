package io.hamstring.contract.offsets;

/** An operation that derives new offset metadata from the stored metadata. */
enum OffsetChange {
  /**
   * A worker commits an offset. It copies the keys that this change preserves verbatim, and writes
   * all other keys from its own state.
   */
  COMMIT,
  /** A replay request resets the attempts of the next record, without moving the offset. */
  RETRY,
  /** A replay request skips one record. */
  SKIP,
  /** A replay request moves the offset forward. */
  MOVE,
  /** A replay request moves the offset back. */
  REWIND,
  /** The offset moves back to the position stored in the stage's database. */
  RESUME
}
