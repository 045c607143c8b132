package io.hamstring.recovery.simulation;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * A record without headers. It has a key if its value has the form {@code key-a=text}. Its
 * timestamp is its offset, unless its value ends in {@code @1234}. Two records are equal only if
 * they are the same object.
 */
public final class SimulatedRecord implements InputRecord {

  private static final Pattern TIMESTAMP = Pattern.compile("@(\\d{1,18})$");

  private final long timestamp;
  private final Partition partition;
  private final long offset;
  private final int leaderEpoch;
  private final byte[] value;

  public SimulatedRecord(Partition partition, long offset, byte[] value) {
    this(partition, offset, -1, value);
  }

  SimulatedRecord(Partition partition, long offset, int leaderEpoch, byte[] value) {
    this.leaderEpoch = leaderEpoch;
    this.partition = partition;
    this.offset = offset;
    this.value = value;
    var time = TIMESTAMP.matcher(value == null ? "" : new String(value, StandardCharsets.UTF_8));
    this.timestamp = time.find() ? Long.parseLong(time.group(1)) : offset;
  }

  @Override
  public Partition partition() {
    return partition;
  }

  @Override
  public long offset() {
    return offset;
  }

  @Override
  public int leaderEpoch() {
    return leaderEpoch;
  }

  @Override
  public long timestamp() {
    return timestamp;
  }

  @Override
  public byte[] key() {
    var text = value == null ? null : new String(value, StandardCharsets.ISO_8859_1);
    return text != null && text.startsWith("key-")
        ? text.split("=", 2)[0].getBytes(StandardCharsets.ISO_8859_1)
        : null;
  }

  @Override
  public byte[] value() {
    return value;
  }

  @Override
  public int size() {
    return 20;
  }
}
