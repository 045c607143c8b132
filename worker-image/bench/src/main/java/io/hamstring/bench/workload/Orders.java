package io.hamstring.bench.workload;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** Orders as JSON with ten items each, and what the candidates do with them. */
public final class Orders {

  static final int SIZE = 1_000;
  static final String START = "{\"id\":";
  static final String COUNT = "ordersOfCustomer";

  static final int ITEMS = 10;
  private static final String END = "\"}";
  private static final ObjectMapper JSON = new ObjectMapper();

  private Orders() {}

  static byte[] order(int id) {
    var random = new SplittableRandom(id);
    var text = new StringBuilder(SIZE).append(START).append(id).append(",\"items\":[");
    for (int item = 0; item < ITEMS; item++) {
      text.append(item == 0 ? "{" : ",{");
      text.append("\"article\":\"").append(Long.toHexString(random.nextLong()));
      text.append("\",\"warehouse\":\"north-").append(random.nextInt(100));
      text.append("\",\"quantity\":").append(random.nextInt(1, 10));
      text.append(",\"cents\":").append(random.nextInt(100_000)).append('}');
    }
    text.append("],\"note\":\"");
    text.append("x".repeat(SIZE - END.length() - text.length())).append(END);
    return text.toString().getBytes(US_ASCII);
  }

  /** The ID of an order, or of the output for it. */
  public static int idOf(byte[] order) {
    var text = new String(order, US_ASCII);
    return Integer.parseInt(text.substring(START.length(), text.indexOf(',')));
  }

  /**
   * Parses an order, adds {@code count} as a field, and serializes the order again. The count is in
   * the format of {@link Work#increment}.
   */
  public static byte[] withCount(byte[] order, byte[] count) {
    try {
      var parsed = (ObjectNode) JSON.readTree(order);
      return JSON.writeValueAsBytes(parsed.put(COUNT, ByteBuffer.wrap(count).getLong()));
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }
}
