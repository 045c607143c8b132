package io.hamstring.contract.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The short name of a timer within its partition, for reports, offset metadata and replay requests.
 * It consists of the timer's time and a hash of its key and name, such as {@code
 * 1700000000000-9f86d081884c7d65}. Not public API.
 */
public final class TimerId {

  public static final String PATTERN = "[0-9]{1,19}-[0-9a-f]{16}";

  private static final Pattern FORMAT = Pattern.compile(PATTERN);
  private static final int HASH_BYTES = 8;

  private TimerId() {}

  /**
   * The ID of a timer.
   *
   * @param time in epoch milliseconds; an earlier time than 1970 counts as 0
   */
  public static String of(byte[] key, String name, long time) {
    return Math.max(0, time) + "-" + hash(key, name);
  }

  private static String hash(byte[] key, String name) {
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      digest.update((key.length + ":").getBytes(UTF_8));
      digest.update(key);
      return HexFormat.of().formatHex(digest.digest(name.getBytes(UTF_8)), 0, HASH_BYTES);
    } catch (NoSuchAlgorithmException impossible) {
      throw new AssertionError("every JDK has SHA-256", impossible);
    }
  }

  public static boolean isValid(String id) {
    return FORMAT.matcher(id).matches();
  }
}
