package io.hamstring.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.stage.Batch;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.InputPosition.Rewind;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OriginalRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** A record of the tests, in partition 0 of the topic {@code payments}. */
public record Payment(
    long offset,
    int leaderEpoch,
    byte[] key,
    byte[] value,
    List<RecordHeader> headers,
    Optional<OriginalRecord> original)
    implements InputRecord {

  static final Partition PARTITION = new Partition("payments", 0);
  static final String TOPIC_ID = "first-id";

  public Payment(
      long offset, int leaderEpoch, byte[] key, byte[] value, List<RecordHeader> headers) {
    this(offset, leaderEpoch, key, value, headers, Optional.empty());
  }

  public static Payment of(long offset, String value) {
    return new Payment(offset, 0, null, value == null ? null : value.getBytes(UTF_8), List.of());
  }

  /** Records whose value is their offset, up to {@code end} - 1. */
  static List<Payment> range(long first, long end) {
    return LongStream.range(first, end).mapToObj(offset -> of(offset, "" + offset)).toList();
  }

  static InputPosition position(long committed, long delivered) {
    return position(committed, delivered, Rewind.NONE);
  }

  static InputPosition position(long committed, long delivered, Rewind rewind) {
    return new InputPosition("balances", PARTITION, TOPIC_ID, committed, delivered, rewind);
  }

  static Batch batch(InputPosition position, List<Payment> records) {
    return new Batch(PARTITION, records, position.topicId(), position, true);
  }

  /** The position of a stage that has begun at {@code first}. */
  static InputPosition begunAt(long first, long committed, long delivered, Rewind rewind) {
    return new InputPosition(
        "balances", PARTITION, TOPIC_ID, committed, delivered, rewind, first, 0);
  }

  /** The position after the record before {@code givenUp} has become a dead letter. */
  static InputPosition afterDeadLetter(long committed, long delivered, long givenUp) {
    return new InputPosition(
        "balances", PARTITION, TOPIC_ID, committed, delivered, Rewind.NONE, 0, givenUp);
  }

  /** This record as the dead letter of another one. */
  Payment standingFor(long originalOffset) {
    var original = new OriginalRecord("balances", TOPIC_ID, 0, originalOffset);
    return new Payment(offset, leaderEpoch, key, value, headers, Optional.of(original));
  }

  Payment withKey(String text) {
    return new Payment(offset, leaderEpoch, text.getBytes(UTF_8), value, headers);
  }

  Payment inEpoch(int epoch) {
    return new Payment(offset, epoch, key, value, headers);
  }

  @Override
  public Partition partition() {
    return PARTITION;
  }

  @Override
  public String topicId() {
    return TOPIC_ID;
  }

  /** 2026-01-01T00:00:00Z. */
  @Override
  public long timestamp() {
    return 1_767_225_600_000L;
  }
}
