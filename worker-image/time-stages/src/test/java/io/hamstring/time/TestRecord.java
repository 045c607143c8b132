package io.hamstring.time;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.List;
import java.util.Optional;

/** An input record with any content. */
@SuppressWarnings("ArrayRecordComponent")
record TestRecord(
    Partition partition,
    Optional<String> firstTopic,
    long offset,
    long timestamp,
    byte[] key,
    byte[] value,
    List<RecordHeader> headers)
    implements InputRecord {

  TestRecord(
      Partition partition,
      long offset,
      long timestamp,
      byte[] key,
      byte[] value,
      List<RecordHeader> headers) {
    this(partition, Optional.of(partition.topic()), offset, timestamp, key, value, headers);
  }

  static byte[] bytes(String text) {
    return text == null ? null : text.getBytes(UTF_8);
  }

  static RecordHeader header(String name, String value) {
    return new RecordHeader(name, bytes(value));
  }

  /** One character per byte, so that equal texts mean equal arrays. */
  static String show(byte[] bytes) {
    return bytes == null ? "null" : "'" + new String(bytes, ISO_8859_1) + "'";
  }

  static List<String> show(List<RecordHeader> headers) {
    return headers.stream().map(header -> header.name() + "=" + show(header.value())).toList();
  }
}
