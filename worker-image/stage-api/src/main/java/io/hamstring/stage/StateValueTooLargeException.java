package io.hamstring.stage;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Signals that a key and its value do not fit in one changelog record. The store is unchanged. If
 * the stage does not catch this exception, the current record fails.
 */
public final class StateValueTooLargeException extends IllegalArgumentException {

  private static final long serialVersionUID = 1L;
  private static final int MAX_SHOWN_BYTES = 100;

  StateValueTooLargeException(byte[] key, long bytes, int limit) {
    super(
        "the state of key '%s' needs %d bytes, but the changelog takes at most %d; store less under one key, or raise the changelog's max.message.bytes and the producer's max.request.size"
            .formatted(shown(key), bytes, limit));
  }

  private static String shown(byte[] key) {
    var text = new String(key, 0, Math.min(key.length, MAX_SHOWN_BYTES), UTF_8);
    return text.replaceAll("\\p{Cc}", "?") + (key.length > MAX_SHOWN_BYTES ? "..." : "");
  }
}
