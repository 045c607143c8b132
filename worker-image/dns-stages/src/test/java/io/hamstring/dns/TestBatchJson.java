package io.hamstring.dns;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Arrays;
import java.util.stream.Collectors;

/** Creates batches in HAMSTRING's JSON format, from 12:00:00 to 12:00:59. */
public final class TestBatchJson {

  private TestBatchJson() {}

  /** A batch as the collector writes it, with lines as strings. */
  public static String quoted(String batchId, String... lines) {
    return of(
        batchId,
        Arrays.stream(lines)
            .map(line -> TextNode.valueOf(line).toString())
            .collect(Collectors.joining(", ")));
  }

  /** A batch as later stages write it, with lines as objects. */
  public static String objects(String batchId, String... lines) {
    return of(batchId, String.join(", ", lines));
  }

  private static String of(String batchId, String data) {
    return "{\"batch_tree_row_id\": \"parent-row\", \"batch_id\": \""
        + batchId
        + "\", \"begin_timestamp\": \"2025-06-01T12:00:00\","
        + " \"end_timestamp\": \"2025-06-01T12:00:59\", \"data\": ["
        + data
        + "]}";
  }
}
