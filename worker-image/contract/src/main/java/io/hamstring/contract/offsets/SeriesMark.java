package io.hamstring.contract.offsets;

/**
 * The part of the offset metadata that limits a series of dead-lettered or skipped records.
 *
 * @param count the number of consecutive records that were dead-lettered or skipped just before the
 *     offset
 * @param limited the latest program version that reached the limit, as {@code <version>:<limit>}.
 *     Empty if none did, or once that version has processed a record successfully.
 * @param hasUnproven whether the series contains a record that was given up only because its outage
 *     tolerance was over
 */
public record SeriesMark(int count, String limited, boolean hasUnproven) {

  public static final SeriesMark NONE = new SeriesMark(0, "", false);

  /** Whether the series is at least as long as the limit in {@code limited}. */
  public boolean hasReachedLimit() {
    var limit = limited.substring(limited.lastIndexOf(':') + 1);
    return limit.matches("\\d{1,10}") && count >= Long.parseLong(limit);
  }
}
