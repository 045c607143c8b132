package io.hamstring.jdbc.offsets;

/**
 * A range of offsets for which no record was written to the database, although the partition's
 * stored offset has advanced beyond them.
 */
public record Rejection(long firstOffset, long lastOffset, String reason) {

  public boolean contains(long offset) {
    return firstOffset <= offset && offset <= lastOffset;
  }

  /** The part of this range from {@code first} to {@code last}. */
  Rejection within(long first, long last) {
    return new Rejection(Math.max(first, firstOffset), Math.min(last, lastOffset), reason);
  }
}
