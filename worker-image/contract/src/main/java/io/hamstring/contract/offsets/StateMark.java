package io.hamstring.contract.offsets;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The part of the offset metadata that identifies the state at that offset. A new owner trusts a
 * changelog only if its content has this checksum.
 */
public record StateMark(long offset, long checksum) {

  private static final String VERSION = "1:";
  private static final Pattern FORMAT = Pattern.compile(VERSION + "(\\d{1,18}):([0-9a-f]{1,16})");
  private static final int HEX = 16;

  static Optional<StateMark> in(MetadataFields fields) {
    return fields
        .match(MetadataKey.STATE, FORMAT)
        .map(
            found ->
                new StateMark(
                    Long.parseLong(found.group(1)), Long.parseUnsignedLong(found.group(2), HEX)));
  }

  /**
   * Moves a stored mark from offset {@code from} to {@code to}, preserving the checksum verbatim. A
   * mark for any other offset is returned unchanged.
   */
  static String moved(String stored, long from, long to) {
    var prefix = prefixAt(from);
    return stored.startsWith(prefix) ? prefixAt(to) + stored.substring(prefix.length()) : stored;
  }

  public String appendTo(String metadata) {
    return MetadataFields.append(
        metadata, MetadataKey.STATE, prefixAt(offset) + Long.toHexString(checksum));
  }

  private static String prefixAt(long offset) {
    return VERSION + offset + ":";
  }
}
