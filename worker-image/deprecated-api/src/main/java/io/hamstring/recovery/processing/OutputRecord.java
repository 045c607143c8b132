package io.hamstring.recovery.processing;

import java.util.List;

/**
 * A record that the stage writes to a topic.
 *
 * @deprecated Use {@code io.hamstring.stage.OutputRecord}.
 */
@Deprecated
@SuppressWarnings("ArrayRecordComponent")
public record OutputRecord(
    String topic,
    byte[] key,
    byte[] value,
    List<RecordHeader> headers,
    List<? extends InputRecord> sources,
    int ordinal,
    long[] lookBack) {

  public static final long[] NO_LOOK_BACK = {};

  public OutputRecord {
    if (sources.isEmpty()) {
      throw new IllegalArgumentException(
          "an output record for " + topic + " needs at least one source");
    }
  }

  public OutputRecord(
      String topic,
      byte[] key,
      byte[] value,
      List<RecordHeader> headers,
      InputRecord source,
      int ordinal) {
    this(topic, key, value, headers, List.of(source), ordinal, NO_LOOK_BACK);
  }

  public InputRecord source() {
    return sources.get(0);
  }

  public OutputRecord with(List<RecordHeader> others) {
    return new OutputRecord(topic, key, value, others, sources, ordinal, lookBack);
  }

  public int size() {
    int size = length(key) + length(value);
    for (int i = 0; i < headers.size(); i++) {
      size += headers.get(i).name().length() + length(headers.get(i).value());
    }
    return size;
  }

  private static int length(byte[] bytes) {
    return bytes == null ? 0 : bytes.length;
  }
}
