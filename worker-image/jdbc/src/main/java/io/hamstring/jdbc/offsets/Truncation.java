package io.hamstring.jdbc.offsets;

import io.hamstring.stage.InputPosition;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A range of offsets that the database has processed, but that the partition's log has since lost.
 * Kafka reuses these offsets for new records, and after a restore from a snapshot it reuses their
 * leader epoch too.
 *
 * @param logEnd the lowest high watermark that a worker has seen since the truncation
 * @param nextOffset the offset stored in the partition's row
 */
public record Truncation(InputPosition position, long logEnd, long nextOffset) {

  private static final int MAX_LISTED = 3;

  public static String describe(List<Truncation> truncations) {
    var listed =
        truncations.stream()
            .sorted(Comparator.comparing(truncation -> truncation.position().partition()))
            .limit(MAX_LISTED)
            .map(Truncation::offsets)
            .collect(Collectors.joining(", "));
    int more = truncations.size() - MAX_LISTED;
    return ("The database is ahead of Kafka: %s%s. New records that reuse such offsets wait. Reset the rows of"
            + " the group %s as the manual describes in sql.md#recovering-from-a-kafka-restore")
        .formatted(
            listed,
            more > 0 ? ", and so on in " + more + " more partitions" : "",
            truncations.getFirst().position().group());
  }

  private String offsets() {
    return "the log of %s has ended at offset %d while its row is at %d"
        .formatted(position.partition(), logEnd, nextOffset);
  }
}
