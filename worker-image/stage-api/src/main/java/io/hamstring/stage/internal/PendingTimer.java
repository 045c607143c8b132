package io.hamstring.stage.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;

/**
 * A timer in a {@link TimerStore}.
 *
 * @param time milliseconds since 1970
 * @param offset the offset of the record that set the timer. A timer that another timer has set
 *     inherits that timer's offset.
 */
@SuppressWarnings("ArrayRecordComponent")
public record PendingTimer(byte[] key, String name, long time, long offset) {

  @Override
  public boolean equals(Object other) {
    return other instanceof PendingTimer timer
        && Arrays.equals(key, timer.key)
        && name.equals(timer.name)
        && time == timer.time
        && offset == timer.offset;
  }

  @Override
  public int hashCode() {
    return Objects.hash(Arrays.hashCode(key), name, time, offset);
  }

  /** Describes the timer for messages. A key that is not printable text is shown in hexadecimal. */
  @Override
  public String toString() {
    var text = new String(key, UTF_8);
    boolean isText = text.chars().noneMatch(c -> Character.isISOControl(c) || c == '\ufffd');
    return "timer '%s' of key %s at %s"
        .formatted(
            name,
            isText ? "'" + text + "'" : "0x" + HexFormat.of().formatHex(key),
            Instant.ofEpochMilli(time));
  }
}
