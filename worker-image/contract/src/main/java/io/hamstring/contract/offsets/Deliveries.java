package io.hamstring.contract.offsets;

/**
 * The range of a partition that a stage has delivered to the database in which it stores its
 * offsets, as recorded in Kafka.
 *
 * <p>Skipped records, transaction markers and retention advance the committed offset without a
 * database write, so that offset alone cannot prove that the database was restored from a backup.
 *
 * @param first the offset at which delivery began, {@link #NOT_BEGUN} or {@link #UNKNOWN}
 * @param end the offset after the last delivered record, or 0
 */
public record Deliveries(long first, long end) {

  /**
   * The value of {@code first} if delivery has not begun. It also appears if an earlier release
   * committed the offset, because those releases stored only {@code end}.
   */
  public static final long NOT_BEGUN = -1;

  /** Delivery began before a tool erased the offset metadata, so the first offset is unknown. */
  public static final long UNKNOWN = -2;

  public static final Deliveries NONE = new Deliveries(NOT_BEGUN, 0);

  /**
   * Caps the range at {@code offset}, because a truncated log reuses later offsets for new records.
   */
  public Deliveries before(long offset) {
    return new Deliveries(Math.min(first, offset), Math.min(end, offset));
  }
}
