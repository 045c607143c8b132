package io.hamstring.jdbc;

/** A range of offsets that the partition's offset row has passed without a record being applied. */
record Rejection(long firstOffset, long lastOffset, String reason) {

  boolean contains(long offset) {
    return firstOffset <= offset && offset <= lastOffset;
  }

  /** The part of this range from {@code first} to {@code last}. */
  Rejection within(long first, long last) {
    return new Rejection(Math.max(first, firstOffset), Math.min(last, lastOffset), reason);
  }
}
