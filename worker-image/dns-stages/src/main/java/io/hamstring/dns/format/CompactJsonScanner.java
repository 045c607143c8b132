package io.hamstring.dns.format;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.hamstring.support.Json;
import java.math.BigDecimal;
import java.util.Arrays;

/**
 * Locates the log lines in a batch that a built-in stage wrote, without building JSON trees. The
 * scanner accepts only JSON that {@link Json#bytes} would reproduce byte for byte, and no nested
 * objects. If a method returns null, the caller must parse the whole batch with the regular JSON
 * parser instead. Not thread-safe.
 */
final class CompactJsonScanner {

  private static final int MAX_FIELDS = 128;

  /** The maximum length of a field name or number. It is below the JSON parser's limits. */
  private static final int MAX_TOKEN_LENGTH = 200;

  private static final int UNICODE_ESCAPE_LENGTH = 6;

  private final int[] starts = new int[MAX_FIELDS + 1];
  private final int[] hashes = new int[MAX_FIELDS];
  private final byte[] text;
  private int limit;
  private int position;

  /** The scanner for the content of quoted lines, created on first use. */
  private CompactJsonScanner unquoted;

  CompactJsonScanner(byte[] text) {
    this.text = text;
    this.limit = text.length;
  }

  boolean isAtEnd() {
    return position == limit;
  }

  /** Consumes the text if it comes next, and returns whether it did. */
  boolean skip(String expected) {
    for (int i = 0; i < expected.length(); i++) {
      if (at(position + i) != expected.charAt(i)) {
        return false;
      }
    }
    position += expected.length();
    return true;
  }

  boolean skip(char expected) {
    boolean isNext = at(position) == expected;
    if (isNext) {
      position++;
    }
    return isNext;
  }

  /**
   * Reads {@code "name":"value",} and returns the value; null if the input differs or the value
   * contains escapes.
   */
  String textField(String name) {
    if (!skip('"') || !skip(name) || !skip("\":\"")) {
      return null;
    }
    int start = position;
    skipPlainCharacters();
    int length = position - start;
    return skip("\",") ? new String(text, start, length, ISO_8859_1) : null;
  }

  /** Reads a JSON object, or a string that contains one; otherwise returns null. */
  CompactLine line() {
    return skip('"') ? quotedObject() : object();
  }

  private CompactLine quotedObject() {
    if (unquoted == null) {
      unquoted = new CompactJsonScanner(new byte[limit]);
    }
    var content = unquoted.text;
    int length = 0;
    int next = position;
    while (next < limit - 1 && text[next] != '"') {
      byte character = text[next++];
      if (character == '\\') {
        character = text[next++];
        if (character != '"' && character != '\\') {
          return null;
        }
      }
      content[length++] = character;
    }
    position = next;
    unquoted.position = 0;
    unquoted.limit = length;
    var line = unquoted.object();
    return skip('"') && unquoted.isAtEnd() ? line : null;
  }

  private CompactLine object() {
    int start = position;
    if (!skip('{')) {
      return null;
    }
    int count = 0;
    do {
      starts[count] = position - start;
      if (count == MAX_FIELDS || !skipName(count) || !skipValue()) {
        return null;
      }
      count++;
    } while (skip(','));
    if (!skip('}')) {
      return null;
    }
    starts[count] = position - start;
    return new CompactLine(
        Arrays.copyOfRange(text, start, position),
        Arrays.copyOf(starts, count + 1),
        Arrays.copyOf(hashes, count));
  }

  /**
   * Consumes a field name. Returns false if an earlier field of the object has the same name hash.
   * The name may then be a duplicate, of which the JSON parser would keep only the last value.
   */
  private boolean skipName(int index) {
    if (!skip('"')) {
      return false;
    }
    int end = Math.min(limit, position + MAX_TOKEN_LENGTH);
    int next = position;
    int hash = 0;
    while (next < end && isPlain(text[next])) {
      hash = 31 * hash + text[next++];
    }
    position = next;
    for (int i = 0; i < index; i++) {
      if (hashes[i] == hash) {
        return false;
      }
    }
    hashes[index] = hash;
    return skip('"') && skip(':');
  }

  private boolean skipValue() {
    if (!skip('[')) {
      return skipScalar();
    }
    if (skip(']')) {
      return true;
    }
    do {
      if (!skipScalar()) {
        return false;
      }
    } while (skip(','));
    return skip(']');
  }

  private boolean skipScalar() {
    return switch (at(position)) {
      case '"' -> skipText();
      case 't' -> skip("true");
      case 'f' -> skip("false");
      case 'n' -> skip("null");
      default -> skipNumber();
    };
  }

  private boolean skipText() {
    position++;
    do {
      skipPlainCharacters();
    } while (at(position) == '\\' && skipEscape());
    return skip('"');
  }

  private void skipPlainCharacters() {
    int next = position;
    while (next < limit && isPlain(text[next])) {
      next++;
    }
    position = next;
  }

  /**
   * Whether a byte is ASCII that needs no JSON escape. Non-ASCII bytes are negative, so they fail
   * the first comparison.
   */
  private static boolean isPlain(byte character) {
    return character >= ' ' && character != '"' && character != '\\';
  }

  private boolean skipEscape() {
    if ("\"\\bfnrt".indexOf(at(position + 1)) >= 0) {
      position += 2;
      return true;
    }
    int code = 0;
    for (int i = 2; i < UNICODE_ESCAPE_LENGTH; i++) {
      // A character that is not a lower-case hex digit makes the code negative.
      code = code << 4 | "0123456789abcdef".indexOf(at(position + i));
    }
    if (at(position + 1) != 'u' || code <= Byte.MAX_VALUE) {
      return false;
    }
    position += UNICODE_ESCAPE_LENGTH;
    return true;
  }

  /**
   * Consumes a number, and returns whether parsing and serializing it would give the same text. A
   * sign, an exponent or many leading zeros can change that text.
   */
  private boolean skipNumber() {
    int start = position;
    boolean mayChange = skip('-');
    if (!skip('0') && !skipDigits()) {
      return false;
    }
    if (skip('.')) {
      boolean hasManyZeros = skip("000000");
      if (!skipDigits() && !hasManyZeros) {
        return false;
      }
      mayChange |= hasManyZeros;
    }
    if (skip('E')) {
      if (!((skip('-') || skip('+')) && skipDigits())) {
        return false;
      }
      mayChange = true;
    }
    return position - start <= MAX_TOKEN_LENGTH && (!mayChange || keepsSpelling(start));
  }

  private boolean keepsSpelling(int start) {
    var number = new String(text, start, position - start, ISO_8859_1);
    try {
      return new BigDecimal(number).toString().equals(number);
    } catch (NumberFormatException hugeExponent) {
      return false;
    }
  }

  private boolean skipDigits() {
    int start = position;
    while (at(position) >= '0' && at(position) <= '9') {
      position++;
    }
    return position > start;
  }

  private byte at(int index) {
    return index < limit ? text[index] : 0;
  }
}
