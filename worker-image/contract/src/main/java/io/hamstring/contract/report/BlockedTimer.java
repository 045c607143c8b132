package io.hamstring.contract.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.contract.PrintableText;
import io.hamstring.contract.records.TimerId;
import java.time.Instant;

/**
 * A timer that fails and blocks its partition. Not public API.
 *
 * @param id the {@link TimerId}, by which a replay request skips the timer
 * @param key printable and shortened, for people only
 * @param name printable and shortened, for people only
 */
public record BlockedTimer(String id, String key, String name, Instant time) {

  private static final int MAX_LENGTH = 100;

  public static BlockedTimer of(byte[] key, String name, long time) {
    return new BlockedTimer(
        TimerId.of(key, name, time),
        shortened(new String(key, UTF_8)),
        shortened(name),
        Instant.ofEpochMilli(time));
  }

  private static String shortened(String text) {
    return PrintableText.of(
        text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "...");
  }

  /** The timer as messages name it. */
  public String describe() {
    return "the timer '%s' of the key '%s' for %s (ID %s)".formatted(name, key, time, id);
  }
}
