package io.hamstring.contract.offsets;

/**
 * What a stage with its own offsets has delivered of a partition, according to Kafka.
 *
 * <p>Skips, markers and retention move the offset without a write, so the offset itself proves no
 * restore of a database.
 *
 * @param first the offset at which it began, {@link #NOT_BEGUN} or {@link #UNKNOWN}
 * @param end the offset after the last delivered record, or 0
 */
public record Deliveries(long first, long end) {

  /** Also stands for the offsets of earlier releases, which have only an end. */
  public static final long NOT_BEGUN = -1;

  /** The stage had begun before a tool removed the offset's metadata. */
  public static final long UNKNOWN = -2;

  public static final Deliveries NONE = new Deliveries(NOT_BEGUN, 0);

  /** Those before {@code offset}, because a truncated log gives later offsets to new records. */
  public Deliveries before(long offset) {
    return new Deliveries(Math.min(first, offset), Math.min(end, offset));
  }
}
