package io.hamstring.jdbc.offsets;

import io.hamstring.stage.InputRecord;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Identifies a record, so that a worker can tell it from another one that reuses its offset and
 * leader epoch after a Kafka restore.
 *
 * @param hash covers the timestamp, key and value as Kafka stores them. It is a stored format.
 */
public record Fingerprint(long offset, String hash) {

  private static final int HASH_BYTES = 16;

  public static Fingerprint of(InputRecord record) {
    var stored = record.stored();
    var digest = sha256();
    digest.update(ByteBuffer.allocate(Long.BYTES).putLong(stored.timestamp()).array());
    add(digest, stored.key());
    add(digest, stored.value());
    return new Fingerprint(
        record.offset(), HexFormat.of().formatHex(digest.digest(), 0, HASH_BYTES));
  }

  private static void add(MessageDigest digest, byte[] bytes) {
    digest.update(
        ByteBuffer.allocate(Integer.BYTES).putInt(bytes == null ? -1 : bytes.length).array());
    if (bytes != null) {
      digest.update(bytes);
    }
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
