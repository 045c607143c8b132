package io.hamstring.stage;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/**
 * Detects store keys derived from the {@link InputRecord#keyText()} of a non-UTF-8 record key.
 * Decoding replaces invalid bytes with U+FFFD, so distinct keys can collide.
 */
final class LossyKeys {

  private static final byte[] REPLACEMENT = "\ufffd".getBytes(StandardCharsets.UTF_8);

  private final List<? extends InputRecord> batch;

  /** The batch's lossily decoded record keys. Null until a store key contains U+FFFD. */
  private List<byte[]> texts;

  LossyKeys(List<? extends InputRecord> batch) {
    this.batch = batch;
  }

  /** Whether the store key contains a lossily decoded key from the batch. */
  boolean isLossy(byte[] storeKey) {
    if (!contains(storeKey, REPLACEMENT)) {
      return false;
    }
    if (texts == null) {
      texts =
          batch.stream()
              .filter(LossyKeys::losesBytes)
              .map(InputRecord::keyText)
              .distinct()
              .map(text -> text.getBytes(StandardCharsets.UTF_8))
              .toList();
    }
    return texts.stream().anyMatch(text -> contains(storeKey, text));
  }

  private static boolean losesBytes(InputRecord record) {
    return record.decodedKey() != null
        && !Arrays.equals(record.decodedKey(), record.keyText().getBytes(StandardCharsets.UTF_8));
  }

  private static boolean contains(byte[] whole, byte[] part) {
    for (int at = 0; at + part.length <= whole.length; at++) {
      if (whole[at] == part[0]
          && Arrays.equals(whole, at, at + part.length, part, 0, part.length)) {
        return true;
      }
    }
    return false;
  }
}
