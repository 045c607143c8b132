package io.hamstring.bench.support;

import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Creates the input of stages that are measured without Kafka. */
public final class InputBatches {

  /** The timestamp of offset 0. Each further offset is a millisecond later. */
  public static final Instant START = Instant.parse("2025-06-01T12:00:00Z");

  private static final Partition PARTITION = new Partition("in", 0);

  private InputBatches() {}

  /** A batch of records without keys, with offsets from {@code offset}. */
  public static Batch batchOf(long offset, byte[]... values) {
    var records = new ArrayList<InputRecord>();
    for (var value : values) {
      records.add(record(offset + records.size(), null, value));
    }
    return new Batch(PARTITION, records);
  }

  public static InputRecord record(long offset, byte[] key, byte[] value) {
    return new StoredRecord(PARTITION, offset, key, value, List.of());
  }

  /** The batch that the next stage reads from {@code topic}. */
  public static Batch read(String topic, List<OutputRecord> outputs) {
    var partition = new Partition(topic, 0);
    var records = new ArrayList<InputRecord>();
    for (var output : outputs) {
      if (output.topic().equals(topic)) {
        records.add(
            new StoredRecord(
                partition, records.size(), output.key(), output.value(), output.headers()));
      }
    }
    return new Batch(partition, records);
  }

  private record StoredRecord(
      Partition partition, long offset, byte[] key, byte[] value, List<RecordHeader> headers)
      implements InputRecord {

    @Override
    public long timestamp() {
      return START.toEpochMilli() + offset;
    }
  }
}
