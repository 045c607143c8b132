package io.hamstring.operator.telemetry;

import java.util.OptionalLong;
import java.util.function.LongUnaryOperator;

/**
 * A number that may be unknown, with the reason. Unknown is never treated as zero.
 *
 * @param value valid only if the number is known
 * @param unknownReason why the number is unknown, or null
 */
public record MaybeUnknownLong(long value, String unknownReason) {

  /** The reason after a timeout. */
  public static final String NO_ANSWER = "Kafka did not respond in time";

  /** The reason after a response was discarded, because a stale broker may have sent it. */
  public static final String UNVERIFIED =
      "the responding broker may be cut off from the controller, and no other broker has verified"
          + " its response";

  public static MaybeUnknownLong of(long value) {
    return new MaybeUnknownLong(value, null);
  }

  public static MaybeUnknownLong unknown(String reason) {
    return new MaybeUnknownLong(-1, reason);
  }

  public boolean isKnown() {
    return unknownReason == null;
  }

  public OptionalLong toOptional() {
    return isKnown() ? OptionalLong.of(value) : OptionalLong.empty();
  }

  public MaybeUnknownLong map(LongUnaryOperator change) {
    return isKnown() ? of(change.applyAsLong(value)) : this;
  }

  /** The difference to {@code other}, at least 0; unknown if one of the numbers is unknown. */
  public MaybeUnknownLong distanceAbove(MaybeUnknownLong other) {
    return other.isKnown() ? map(mine -> Math.max(0, mine - other.value)) : other;
  }

  @Override
  public String toString() {
    return isKnown() ? Long.toString(value) : "unknown (" + unknownReason + ")";
  }

  /** Whether Kafka has not given a usable response. */
  public boolean isUnanswered() {
    return NO_ANSWER.equals(unknownReason) || isUnverified();
  }

  public boolean isUnverified() {
    return UNVERIFIED.equals(unknownReason);
  }
}
