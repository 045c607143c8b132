package io.hamstring.stage;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The pending timers of one input partition, each identified by a key and a name. Timers are
 * committed, rolled back and restored with the {@link StateStore}, and use its memory.
 *
 * <p>Arrays are copied, and strings are encoded as UTF-8. An instance is valid only during the call
 * that received it. Not thread-safe.
 */
public interface Timers {

  /**
   * Sets a timer, or replaces the one with the same key and name. Timers with equal times fire in
   * the byte order of their keys, and then of their names.
   *
   * @param time milliseconds since 1970. A time before the current record's timestamp is raised to
   *     that timestamp, so the timer fires next.
   * @throws IllegalArgumentException if the name is empty, or if {@link TimerProcessor#onTimer}
   *     passes a time that is not later than its own timer's
   */
  void set(byte[] key, String name, long time);

  default void set(String key, String name, long time) {
    set(utf8(key), name, time);
  }

  /** Cancels the timer with this key and name, if one is pending. */
  void cancel(byte[] key, String name);

  default void cancel(String key, String name) {
    cancel(utf8(key), name);
  }

  private static byte[] utf8(String text) {
    return text == null ? null : text.getBytes(UTF_8);
  }
}
