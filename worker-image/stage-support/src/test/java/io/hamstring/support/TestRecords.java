package io.hamstring.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.ArrayList;
import java.util.List;

/** Creates input records, and converts the outputs of a stage to the input of the next stage. */
public final class TestRecords {

  /** The timestamp of the first record: 2025-06-01T12:00:00 UTC. */
  public static final long START = 1_748_779_200_000L;

  private static final Partition PARTITION = new Partition("in", 3);

  private TestRecords() {}

  /** A batch with offsets from 100, one millisecond apart. */
  public static Batch batch(String... values) {
    return batchAt(100, values);
  }

  /** A batch with offsets from {@code offset}. */
  public static Batch batchAt(long offset, String... values) {
    var bytes = new byte[values.length][];
    for (int i = 0; i < values.length; i++) {
      bytes[i] = values[i] == null ? null : values[i].getBytes(UTF_8);
    }
    return batchOf(offset, bytes);
  }

  public static Batch batchOf(long offset, byte[]... values) {
    var records = new ArrayList<InputRecord>();
    for (int i = 0; i < values.length; i++) {
      long at = offset + i;
      records.add(new TestRecord(PARTITION, at, START + at, null, values[i], List.of()));
    }
    return new Batch(PARTITION, records);
  }

  public static InputRecord record(long offset, byte[] key, byte[] value, RecordHeader... headers) {
    return new TestRecord(PARTITION, offset, START + offset, key, value, List.of(headers));
  }

  /** The batch that the next stage reads from {@code topic}. */
  public static Batch read(String topic, List<OutputRecord> outputs) {
    var partition = new Partition(topic, 0);
    var records = new ArrayList<InputRecord>();
    for (var output : outputs) {
      if (output.topic().equals(topic)) {
        long offset = records.size();
        records.add(
            new TestRecord(
                partition, offset, START + offset, output.key(), output.value(), output.headers()));
      }
    }
    return new Batch(partition, records);
  }

  public static String text(byte[] value) {
    return value == null ? null : new String(value, UTF_8);
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record TestRecord(
      Partition partition,
      long offset,
      long timestamp,
      byte[] key,
      byte[] value,
      List<RecordHeader> headers)
      implements InputRecord {}
}
