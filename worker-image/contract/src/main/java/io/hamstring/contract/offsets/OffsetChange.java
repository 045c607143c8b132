package io.hamstring.contract.offsets;

/** An operation that derives new offset metadata from the stored metadata. */
enum OffsetChange {
  /**
   * A worker commits. It copies the surviving keys verbatim, and writes its own keys from their
   * typed values.
   */
  COMMIT,
  /** A request resets the attempts of the next record, without moving the offset. */
  RETRY,
  /** A request skips one record. */
  SKIP,
  /** A request moves the offset forward. */
  MOVE,
  /** A request moves the offset back. */
  REWIND,
  /** The offset moves back to the position stored in the stage's database. */
  RESUME
}
