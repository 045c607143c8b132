package io.hamstring.contract.offsets;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses and writes offset metadata: {@code key=value} pairs separated by spaces. Key order,
 * unknown keys and unparsable values are preserved. Instances are mutable.
 */
final class MetadataFields {

  private static final int LONG_DIGITS = 18;
  private static final Pattern DIGITS = Pattern.compile("\\d+");

  private final Map<String, String> values = new LinkedHashMap<>();

  /** Accepts any text, because other Kafka clients commit metadata in their own formats. */
  static MetadataFields parse(String metadata) {
    var fields = new MetadataFields();
    for (var pair : metadata.split(" ")) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        fields.values.put(pair.substring(0, equals), pair.substring(equals + 1));
      }
    }
    return fields;
  }

  /** Adds a key that the metadata does not contain yet, without parsing the metadata. */
  static String append(String metadata, MetadataKey key, String value) {
    return join(metadata, key.text() + "=" + value);
  }

  /** Joins two encoded parts that have no key in common. */
  static String join(String first, String second) {
    return second.isEmpty() ? first : (first + " " + second).strip();
  }

  String encoded() {
    var text = new StringJoiner(" ");
    values.forEach((key, value) -> text.add(key + "=" + value));
    return text.toString();
  }

  boolean has(MetadataKey key) {
    return values.containsKey(key.text());
  }

  boolean hasOnly(MetadataKey... keys) {
    return Stream.of(keys).filter(this::has).count() == values.size();
  }

  Optional<String> get(MetadataKey key) {
    return Optional.ofNullable(values.get(key.text()));
  }

  /** The value, or an empty string if the key is absent. */
  String text(MetadataKey key) {
    return values.getOrDefault(key.text(), "");
  }

  Optional<MatchResult> match(MetadataKey key, Pattern format) {
    return get(key).map(format::matcher).filter(Matcher::matches).map(Matcher::toMatchResult);
  }

  Optional<Long> number(MetadataKey key) {
    return number(key, LONG_DIGITS);
  }

  Optional<Long> number(MetadataKey key, int maxDigits) {
    return get(key)
        .filter(value -> value.length() <= maxDigits && DIGITS.matcher(value).matches())
        .map(Long::valueOf);
  }

  /** Sets a value. An existing key keeps its position, and a new key is appended. */
  MetadataFields put(MetadataKey key, String value) {
    values.put(key.text(), value);
    return this;
  }

  MetadataFields putUnlessEmpty(MetadataKey key, String value) {
    return value.isEmpty() ? this : put(key, value);
  }

  MetadataFields putUnlessZero(MetadataKey key, long value) {
    return value == 0 ? this : put(key, Long.toString(value));
  }

  Optional<String> remove(MetadataKey key) {
    return Optional.ofNullable(values.remove(key.text()));
  }

  /** A copy with only the keys that {@code change} preserves, as defined by {@link MetadataKey}. */
  MetadataFields after(OffsetChange change) {
    var surviving = new MetadataFields();
    values.forEach(
        (key, value) -> {
          if (MetadataKey.survives(key, change)) {
            surviving.values.put(key, value);
          }
        });
    return surviving;
  }
}
