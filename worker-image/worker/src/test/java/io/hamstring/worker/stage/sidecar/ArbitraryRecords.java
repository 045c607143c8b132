package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordHeader;
import io.hamstring.support.TestRecords;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

/** Makes keys, values and headers of all kinds, above all those that a conversion would change. */
final class ArbitraryRecords {

  private static final List<String> TEXTS =
      List.of(
          "",
          " ",
          "null",
          "NaN",
          "-Infinity",
          "true",
          " 1",
          "1.10",
          "-0",
          "1E400",
          "0.1234567890123456789012",
          "9".repeat(5_000),
          "\"text\"",
          "\"\\ud800\"",
          "{\"b\": 1.50, \"a\": [1e3]}\n",
          "{\"a\":1,\"a\":2}",
          "{\"ä\":\"😀\"}",
          "\ufeff{}",
          "[".repeat(150) + "]".repeat(150),
          "[".repeat(5_000),
          "1,ada,\"a, b\"\r\n",
          "\u0000\u001b\u2028\ufffd");

  private final Random random;

  ArbitraryRecords(long seed) {
    random = new Random(seed);
  }

  List<InputRecord> records(int count) {
    var records = new ArrayList<InputRecord>();
    for (int offset = 0; offset < count; offset++) {
      records.add(TestRecords.record(offset, bytes(), bytes(), headers()));
    }
    return records;
  }

  /** Null in one of ten cases. */
  byte[] bytes() {
    return switch (random.nextInt(10)) {
      case 0 -> null;
      case 1, 2 -> ByteBuffer.allocate(Long.BYTES).putLong(random.nextInt(1_000)).array();
      case 3, 4 -> noise(random.nextInt(3));
      case 5 -> noise(random.nextInt(300));
      default -> text().getBytes(UTF_8);
    };
  }

  RecordHeader[] headers() {
    var headers = new RecordHeader[random.nextInt(4)];
    for (int i = 0; i < headers.length; i++) {
      headers[i] = new RecordHeader(random.nextBoolean() ? "traceparent" : text(), bytes());
    }
    return headers;
  }

  /** A text that differs if any byte differs. */
  static String describe(byte[] key, byte[] value, List<RecordHeader> headers) {
    return hex(key)
        + " "
        + hex(value)
        + headers.stream().map(header -> header.name() + "=" + hex(header.value())).toList();
  }

  static String hex(byte[] bytes) {
    return bytes == null ? "none" : HexFormat.of().formatHex(bytes);
  }

  private String text() {
    return TEXTS.get(random.nextInt(TEXTS.size()));
  }

  private byte[] noise(int length) {
    var bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }
}
