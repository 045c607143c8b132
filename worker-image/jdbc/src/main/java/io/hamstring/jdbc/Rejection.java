package io.hamstring.jdbc;

/** Offsets that the row of their partition has passed without applying a record. */
record Rejection(long firstOffset, long lastOffset, String reason) {

  boolean contains(long offset) {
    return firstOffset <= offset && offset <= lastOffset;
  }

  /** Its part from {@code first} to {@code last}. */
  Rejection within(long first, long last) {
    return new Rejection(Math.max(first, firstOffset), Math.min(last, lastOffset), reason);
  }
}
