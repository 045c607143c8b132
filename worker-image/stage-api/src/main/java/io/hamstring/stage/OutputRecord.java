package io.hamstring.stage;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * A record that the stage writes to a topic. Arrays are not copied. Stages create it with {@link
 * Result.Builder}.
 *
 * @param key may be null
 * @param value may be null
 * @param headers headers that the stage sets; may be empty
 * @param source the first input record from which it was made
 * @param sources all input records of this batch from which it was made, in ascending order; null
 *     in the constructor if there is only one, to save a list per record
 * @param ordinal number of this record among the outputs of its sources, from 0; source and ordinal
 *     together identify it
 * @param lookBack offsets of records from earlier batches whose content it repeats; usually empty
 * @param timestamp milliseconds since 1970, or {@link #TIME_OF_WRITING}. The default is the
 *     timestamp of the newest source, so that the event time stays the same from stage to stage.
 * @param partition number of the partition, or {@link #ANY_PARTITION}, which is the default
 */
@SuppressWarnings("ArrayRecordComponent")
public record OutputRecord(
    String topic,
    byte[] key,
    byte[] value,
    List<RecordHeader> headers,
    InputRecord source,
    List<? extends InputRecord> sources,
    int ordinal,
    long[] lookBack,
    long timestamp,
    int partition) {

  /** For records that repeat nothing from earlier batches. */
  public static final long[] NO_LOOK_BACK = {};

  /** The timestamp of a record that gets the time at which the worker writes it. */
  public static final long TIME_OF_WRITING = -1;

  /** The partition of a record whose partition depends on its key. */
  public static final int ANY_PARTITION = -1;

  public OutputRecord {
    Objects.requireNonNull(headers, "the headers of an output record are null");
    for (int i = 0; i < headers.size(); i++) {
      Objects.requireNonNull(headers.get(i), "a header of an output record is null");
    }
    Objects.requireNonNull(source, "the source of an output record is null");
    if (timestamp < TIME_OF_WRITING || partition < ANY_PARTITION) {
      throw new IllegalArgumentException(
          "an output record has the timestamp %d and the partition %d"
              .formatted(timestamp, partition));
    }
  }

  /** Creates a record with one or several sources. */
  public OutputRecord(
      String topic,
      byte[] key,
      byte[] value,
      List<RecordHeader> headers,
      List<? extends InputRecord> sources,
      int ordinal,
      long[] lookBack) {
    this(
        topic,
        key,
        value,
        headers,
        firstOf(topic, sources),
        sources.size() == 1 ? null : sources,
        ordinal,
        lookBack,
        newest(sources),
        ANY_PARTITION);
  }

  /** Creates a record with one source that repeats nothing. */
  public OutputRecord(
      String topic,
      byte[] key,
      byte[] value,
      List<RecordHeader> headers,
      InputRecord source,
      int ordinal) {
    this(
        topic,
        key,
        value,
        headers,
        source,
        null,
        ordinal,
        NO_LOOK_BACK,
        Math.max(TIME_OF_WRITING, source.timestamp()),
        ANY_PARTITION);
  }

  private static InputRecord firstOf(String topic, List<? extends InputRecord> sources) {
    if (sources.isEmpty()) {
      throw new IllegalArgumentException(
          "an output record for " + topic + " needs at least one source");
    }
    return sources.get(0);
  }

  private static long newest(List<? extends InputRecord> sources) {
    long newest = TIME_OF_WRITING;
    for (var source : sources) {
      newest = Math.max(newest, source.timestamp());
    }
    return newest;
  }

  @Override
  public List<? extends InputRecord> sources() {
    return sources == null ? List.of(source) : sources;
  }

  /** The value as UTF-8 text, or null. */
  public String text() {
    return value == null ? null : new String(value, StandardCharsets.UTF_8);
  }

  /** The same record for another topic. */
  public OutputRecord withTopic(String other) {
    return other.equals(topic)
        ? this
        : new OutputRecord(
            other, key, value, headers, source, sources, ordinal, lookBack, timestamp, partition);
  }

  public OutputRecord withHeaders(List<RecordHeader> others) {
    return new OutputRecord(
        topic, key, value, others, source, sources, ordinal, lookBack, timestamp, partition);
  }

  public OutputRecord withTimestamp(long millis) {
    return new OutputRecord(
        topic, key, value, headers, source, sources, ordinal, lookBack, millis, partition);
  }

  public OutputRecord withPartition(int number) {
    return new OutputRecord(
        topic, key, value, headers, source, sources, ordinal, lookBack, timestamp, number);
  }

  /** Size of key, value and headers in bytes. */
  public int size() {
    return size(key, value, headers);
  }

  static int size(byte[] key, byte[] value, List<RecordHeader> headers) {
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
