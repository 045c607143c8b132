package io.hamstring.recovery.partition;

import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RecordWithoutOutput;
import java.util.List;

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
  static final long NOT_BEGUN = -1;

  /** The stage had begun before a tool removed the offset's metadata. */
  static final long UNKNOWN = -2;

  static final Deliveries NONE = new Deliveries(NOT_BEGUN, 0);

  /** Those before {@code offset}, because a truncated log gives later offsets to new records. */
  Deliveries before(long offset) {
    return new Deliveries(Math.min(first, offset), Math.min(end, offset));
  }

  /** After a batch that begins at {@code offset}. */
  public Deliveries after(long offset, List<RecordWithoutOutput> outcomes) {
    long newEnd =
        outcomes.stream()
            .filter(each -> each.outcome() == RecordOutcome.DELIVERED)
            .mapToLong(each -> each.record().offset() + 1)
            .max()
            .orElse(end);
    if (!equals(NONE)) {
      return new Deliveries(first, newEnd);
    }
    boolean hasLeftOut =
        outcomes.stream()
            .anyMatch(
                each ->
                    each.outcome() == RecordOutcome.FILTERED && each.record().offset() == offset);
    return new Deliveries(hasLeftOut ? UNKNOWN : offset, newEnd);
  }
}
