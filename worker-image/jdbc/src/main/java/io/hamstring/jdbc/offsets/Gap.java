package io.hamstring.jdbc.offsets;

import io.hamstring.jdbc.dialect.DatabaseFailure;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.Partition;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * A range of records that were delivered, but are no longer in the database.
 *
 * @param from the first missing offset; empty if there is no offset row and no known start
 * @param to the offset after the last missing record
 */
public record Gap(Partition partition, OptionalLong from, long to) {

  private static final int MAX_LISTED = 5;

  /**
   * Returns the delivered records that the database is missing, judging by the partition's row in
   * the offset table. Empty if none are missing.
   *
   * @param delivered the offset that the row must have reached. It follows the last delivered
   *     record, not counting records that the worker will read again.
   */
  public static Optional<Gap> between(
      Optional<StoredOffset> row, InputPosition position, long delivered) {
    if (row.isEmpty()) {
      var start = startWithoutRow(position, delivered);
      return Optional.of(new Gap(position.partition(), start, delivered))
          .filter(_ -> start.orElse(0) < delivered);
    }
    // Start the gap at the row's stored offset, even if a rewind (a request to reprocess) goes back
    // further. A backup taken before the rewind contains the results up to the stored offset.
    var from = OptionalLong.of(row.get().nextOffset());
    return Optional.of(new Gap(position.partition(), from, delivered))
        .filter(_ -> row.get().after(position.rewind()).nextOffset() < delivered);
  }

  /** Compares a partition's offset row with the offsets committed to Kafka. */
  public static Optional<Gap> toKafka(Optional<StoredOffset> row, InputPosition position) {
    return between(row, position, Math.min(position.deliveredOffset(), position.committedOffset()));
  }

  /**
   * The first offset to deliver if the partition has no row in the offset table. After a rewind (a
   * request to reprocess) with no deliveries since, this is the offset to reprocess from. Otherwise
   * it is the offset at which the group began, or empty if that is unknown.
   */
  public static OptionalLong startWithoutRow(InputPosition position, long delivered) {
    if (position.rewind().number() > 0 && delivered <= position.rewind().offset()) {
      return OptionalLong.of(position.rewind().offset());
    }
    return position.firstOffset() < 0
        ? OptionalLong.empty()
        : OptionalLong.of(position.firstOffset());
  }

  public static String describe(List<Gap> gaps) {
    var listed =
        gaps.stream()
            .sorted(Comparator.comparing(Gap::partition))
            .limit(MAX_LISTED)
            .map(Gap::lostRecords)
            .collect(Collectors.joining(", "));
    int more = gaps.size() - MAX_LISTED;
    return DatabaseFailure.BEHIND.describe(
        "it lacks " + listed + (more > 0 ? ", and records of " + more + " more partitions" : ""));
  }

  private String lostRecords() {
    if (from.isEmpty()) {
      return "all offsets up to " + (to - 1) + " of " + partition;
    }
    return from.getAsLong() < to
        ? "the offsets " + from.getAsLong() + " to " + (to - 1) + " of " + partition
        : "the latest replay of " + partition;
  }
}
