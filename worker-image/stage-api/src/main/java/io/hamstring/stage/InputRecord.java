package io.hamstring.stage;

import io.hamstring.stage.internal.Utf8;
import java.util.List;
import java.util.Optional;

/**
 * A record that was read from an input topic. Its arrays belong to the Kafka client and must not be
 * changed.
 */
public interface InputRecord {

  /** Where the worker has read the record. For a replayed dead letter, see {@link #firstTopic}. */
  Partition partition();

  /**
   * The input topic from which the record first came. Use it to tell inputs apart, because a
   * replayed dead letter has the dead-letter topic as its {@link #partition()}. It is empty only in
   * a stage with several inputs, for a dead letter that failed again in a replay by a worker older
   * than 0.4.0.
   */
  default Optional<String> firstTopic() {
    return Optional.of(partition().topic());
  }

  long offset();

  /** The partition's leader epoch when the record was written, or -1. */
  default int leaderEpoch() {
    return -1;
  }

  /** Milliseconds since 1970, set by the producer or the broker. */
  long timestamp();

  /** The key as it is in Kafka, or null. */
  byte[] key();

  /**
   * The content of the key, or null. With {@code inputs.keyFormat: registry} it is JSON, or the
   * text of a key that is a string; otherwise it is {@link #key()}.
   */
  default byte[] decodedKey() {
    return key();
  }

  /**
   * {@link #decodedKey()} as UTF-8 text, or null.
   *
   * @throws UndecidedFailureException if the key is not valid UTF-8. This blocks the partition,
   *     because the code has to read binary keys with {@link #key()}.
   */
  default String keyText() {
    return Utf8.decode(
        decodedKey(),
        () ->
            new UndecidedFailureException(
                "the stage called keyText(), but the record's key is not valid UTF-8; use key(),"
                    + " which returns the bytes",
                null));
  }

  /** The value, or null for a tombstone. With {@code inputs.valueFormat: registry} it is JSON. */
  byte[] value();

  /**
   * The value as UTF-8 text, or null for a tombstone.
   *
   * @throws RecordRejectedException if the value is not valid UTF-8
   */
  default String text() {
    return Utf8.decode(
        value(),
        () ->
            new RecordRejectedException(
                "the record's value is not valid UTF-8; to read another encoding, replace text()"
                    + " with value(), which returns the bytes"));
  }

  /**
   * With {@code inputs.valueFormat: registry}, the name of the value's type: the full name of an
   * Avro record or a Protobuf message, or the title of a JSON Schema. Otherwise null, as for a
   * tombstone and a type without a name.
   */
  default String typeName() {
    return null;
  }

  /** All headers in order. */
  default List<RecordHeader> headers() {
    return List.of();
  }

  /** The value of the last header with this name, or null. */
  default byte[] header(String name) {
    byte[] last = null;
    for (var header : headers()) {
      last = header.name().equals(name) ? header.value() : last;
    }
    return last;
  }

  /** Size of key, value and headers in bytes. */
  default int size() {
    return OutputRecord.size(key(), value(), headers());
  }

  /**
   * The place of the record: {@code topic-partition-offset}. It repeats in a recreated topic and in
   * another cluster, so use {@link #uniqueId()} as an idempotency key.
   */
  default String id() {
    return partition() + "-" + offset();
  }

  /** The ID that Kafka gave the topic when it was created, or empty if it is not known. */
  default String topicId() {
    return "";
  }

  /**
   * An idempotency key for calls to other services: {@code topicId-partition-offset}. It is the
   * same in each attempt, and no other record has it. It is {@link #id()} if the topic's ID is not
   * known.
   */
  default String uniqueId() {
    var topicId = topicId();
    return topicId.isEmpty() ? id() : topicId + "-" + partition().number() + "-" + offset();
  }

  /**
   * If this is a dead letter that an {@link OffsetStoringProcessor} gets again, the record that it
   * stands for. Empty for other records, and if the dead letter does not name it.
   */
  default Optional<OriginalRecord> original() {
    return Optional.empty();
  }

  /**
   * The record as Kafka stores it at this offset: before it was decoded with a schema registry, and
   * before a dead letter was turned back into the record that failed.
   */
  default InputRecord stored() {
    return this;
  }
}
