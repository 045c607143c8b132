package io.hamstring.stage;

/** A timer that was set with {@link Timers#set}. */
public interface Timer {

  /** The key that the timer was set with. The array must not be modified. */
  byte[] key();

  /**
   * The key as UTF-8 text. With {@code inputs.keyFormat: registry}, a record's key is decoded as by
   * {@link InputRecord#keyText()}.
   *
   * @throws UndecidedFailureException if the key is not valid UTF-8
   */
  String keyText();

  String name();

  /** The time at which the timer fires, in milliseconds since 1970. */
  long time();

  /**
   * An idempotency key for calls to other services. It is the same in each attempt, and no other
   * timer or record has it.
   */
  String uniqueId();
}
