package io.hamstring.stage.internal;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.Timer;
import io.hamstring.stage.UndecidedFailureException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.Function;

/**
 * A timer that fires. It takes the place of an input record: its time determines expiry in the
 * store, and it is the source of the timer's outputs.
 *
 * @param partition the input partition whose store holds the timer
 * @param topicId the ID of the input topic, or empty if it is not known
 * @param keyDecoder runs only on demand, because a stage can set a timer with any bytes as its key
 */
public record TimerRecord(
    Partition partition,
    String topicId,
    PendingTimer timer,
    Function<TimerRecord, byte[]> keyDecoder)
    implements InputRecord, Timer {

  private static final int HASH_BYTES = 8;

  /** A timer whose key is not decoded. */
  public TimerRecord(Partition partition, String topicId, PendingTimer timer) {
    this(partition, topicId, timer, TimerRecord::key);
  }

  @Override
  public long offset() {
    return timer.offset();
  }

  @Override
  public long timestamp() {
    return timer.time();
  }

  @Override
  public long time() {
    return timer.time();
  }

  @Override
  public String name() {
    return timer.name();
  }

  @Override
  public byte[] key() {
    return timer.key();
  }

  @Override
  public byte[] decodedKey() {
    return keyDecoder.apply(this);
  }

  @Override
  public String keyText() {
    return Utf8.decode(
        decodedKey(),
        () ->
            new UndecidedFailureException(
                "the stage called keyText(), but the timer's key is not valid UTF-8; use key(),"
                    + " which returns the bytes",
                null));
  }

  @Override
  public byte[] value() {
    return null;
  }

  /**
   * The ID of the record that set the timer, the time, and a hash of the key and name. A timer can
   * fire several times for one time, but only if different records have set it.
   */
  @Override
  public String id() {
    return InputRecord.super.id() + suffix();
  }

  @Override
  public String uniqueId() {
    return topicId.isEmpty() ? id() : InputRecord.super.uniqueId() + suffix();
  }

  private String suffix() {
    try {
      var hash = MessageDigest.getInstance("SHA-256").digest(TimerIds.of(key(), name()));
      return "-" + time() + "-" + HexFormat.of().formatHex(hash, 0, HASH_BYTES);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  public String toString() {
    return timer.toString();
  }
}
