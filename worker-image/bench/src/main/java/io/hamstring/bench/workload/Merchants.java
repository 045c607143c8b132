package io.hamstring.bench.workload;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A lookup table with the category of each merchant, and the steps that add the category to an
 * order. The table has {@code rows} merchants. Consecutive orders cycle through all of them, in
 * scattered order.
 */
public record Merchants(String topic, int rows) {

  private static final String CATEGORY = "category";
  private static final long LARGE_PRIME = 1_000_000_007;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** The row that the order with this ID requires. */
  public ProducerRecord<byte[], byte[]> rowFor(int order) {
    return new ProducerRecord<>(
        topic, keyFor(order).getBytes(US_ASCII), categoryFor(order).getBytes(US_ASCII));
  }

  /** The key of the row that a parsed order requires. */
  public String keyFor(ObjectNode order) {
    return keyFor(order.get("id").intValue());
  }

  private String keyFor(int order) {
    return "merchant-" + merchantOf(order);
  }

  private String categoryFor(int order) {
    return "retail/category-" + merchantOf(order);
  }

  private long merchantOf(int order) {
    return order * LARGE_PRIME % rows;
  }

  /** Checks that each order is written once, with its merchant's category. */
  public OutputCheck newCheck(Input input) {
    return new EnrichmentCheck(
        input, order -> "\"" + CATEGORY + "\":\"" + categoryFor(order) + "\"");
  }

  /** Whether the table lacked the row for this output. */
  public static boolean isMiss(byte[] output) {
    return parse(output).get(CATEGORY).isNull();
  }

  public static ObjectNode parse(byte[] order) {
    try {
      return (ObjectNode) JSON.readTree(order);
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  /** Serializes the order with an additional {@code category} field, which can be null. */
  public static byte[] withCategory(ObjectNode order, String category) {
    try {
      return JSON.writeValueAsBytes(order.put(CATEGORY, category));
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }
}
