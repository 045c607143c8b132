package io.hamstring.contract.records;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * The header of the records in a sorted chain. Its value is ASCII text of the form {@code <time>
 * <topic hash> <origin>}, such as {@code 1700000000000 c3df62e5 orders a3 e12345 a0}.
 *
 * <p>The <em>time</em> is that of the writing stage: all its outputs with an earlier timestamp have
 * a lower offset. This holds only in the topic that the record was written to, so a header that was
 * copied to another topic is ignored.
 *
 * <p>The <em>origin</em> orders records with equal timestamps, by comparing its bytes. It consists
 * of the source record's topic, partition and offset, followed by the output's number in each stage
 * on the way. A letter before each number encodes the count of its digits.
 *
 * <p>The methods work on bytes, because they run for each record.
 */
public final class TimeHeader {

  public static final String NAME = "hamstring-time";

  /** The header with the original timestamp of a forwarded late record, in epoch milliseconds. */
  public static final String LATE_NAME = "hamstring-late";

  /** The time of a stage whose time is unknown. It covers no record. */
  public static final long NO_TIME = 0;

  private static final int HASH_LENGTH = 8;
  private static final int MAX_DIGITS = 18;

  private final byte[] topicHash;

  /** Creates the reader and writer for the headers in this topic. */
  public TimeHeader(String topic) {
    topicHash = HexFormat.of().toHexDigits(topic.hashCode()).getBytes(US_ASCII);
  }

  /** The value for a record in this topic. */
  public byte[] value(long time, byte[] origin) {
    int digits = digits(time);
    var value = new byte[digits + HASH_LENGTH + 2 + origin.length];
    writeNumber(value, digits, time);
    value[digits] = ' ';
    System.arraycopy(topicHash, 0, value, digits + 1, HASH_LENGTH);
    value[digits + HASH_LENGTH + 1] = ' ';
    System.arraycopy(origin, 0, value, digits + HASH_LENGTH + 2, origin.length);
    return value;
  }

  /** Whether the value, which can be null, is well-formed and was written for this topic. */
  public boolean isValid(byte[] value) {
    int start = originStart(value);
    return start > 0
        && Arrays.equals(value, start - HASH_LENGTH - 1, start - 1, topicHash, 0, HASH_LENGTH);
  }

  /** The time of a {@link #isValid valid} value, in epoch milliseconds. */
  public static long time(byte[] value) {
    long time = 0;
    for (int i = 0; value[i] != ' '; i++) {
      time = time * 10 + value[i] - '0';
    }
    return time;
  }

  /** The origin in a value of any topic, or null if the value is null or malformed. */
  public static byte[] originIn(byte[] value) {
    int start = originStart(value);
    return start > 0 ? Arrays.copyOfRange(value, start, value.length) : null;
  }

  /** The origin of a record that has no valid header. */
  public static byte[] origin(String topic, int partition, long offset) {
    return extend(extend(topic.getBytes(US_ASCII), partition), offset);
  }

  /**
   * The origin of a timer: a hash of its key, and its name. It precedes the origins of records, as
   * a timer precedes the records with its time, and does not depend on offsets.
   */
  public static byte[] timerOrigin(byte[] key, String name) {
    var hex = HexFormat.of();
    return ("!" + hex.toHexDigits(Arrays.hashCode(key)) + hex.formatHex(name.getBytes(UTF_8)))
        .getBytes(US_ASCII);
  }

  /** The origin of the output with this number, from 0, among the outputs of one input. */
  public static byte[] extend(byte[] origin, long number) {
    int digits = digits(number);
    var extended = Arrays.copyOf(origin, origin.length + 2 + digits);
    extended[origin.length] = ' ';
    extended[origin.length + 1] = (byte) ('a' + digits - 1);
    writeNumber(extended, extended.length, number);
    return extended;
  }

  /** The index of the origin, or -1 if the value is null or malformed. */
  private static int originStart(byte[] value) {
    if (value == null) {
      return -1;
    }
    int digits = 0;
    while (digits < value.length && value[digits] >= '0' && value[digits] <= '9') {
      digits++;
    }
    int start = digits + HASH_LENGTH + 2;
    boolean isWellFormed =
        digits > 0
            && digits <= MAX_DIGITS
            && start < value.length
            && value[digits] == ' '
            && value[start - 1] == ' ';
    return isWellFormed ? start : -1;
  }

  private static int digits(long number) {
    int digits = 1;
    for (long rest = number; rest >= 10; rest /= 10) {
      digits++;
    }
    return digits;
  }

  /** Writes a number that is not negative, so that its last digit is before {@code end}. */
  private static void writeNumber(byte[] target, int end, long number) {
    int index = end;
    long rest = number;
    do {
      target[--index] = (byte) ('0' + rest % 10);
      rest /= 10;
    } while (rest > 0);
  }
}
