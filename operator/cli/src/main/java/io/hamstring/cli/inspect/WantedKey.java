package io.hamstring.cli.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.broker.RecordJson;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Matches a key given as plain text, or in the JSON-escaped or Base64 form that {@code hamstring
 * state} prints.
 */
final class WantedKey implements Predicate<byte[]> {

  private final List<byte[]> readings;

  WantedKey(String text) {
    readings =
        Stream.of(Optional.of(text.getBytes(UTF_8)), unescaped(text), decoded(text))
            .flatMap(Optional::stream)
            .toList();
  }

  @Override
  public boolean test(byte[] key) {
    return readings.stream().anyMatch(reading -> Arrays.equals(reading, key));
  }

  /**
   * Decodes the JSON escapes in a key; empty if there are none or they are invalid. Escapes are
   * needed for keys such as small binary numbers, which are valid UTF-8 but contain zero bytes that
   * a command line cannot pass.
   */
  private static Optional<byte[]> unescaped(String text) {
    try {
      return Optional.of(new ObjectMapper().readValue('"' + text + '"', String.class))
          .filter(_ -> text.contains("\\"))
          .map(value -> value.getBytes(UTF_8));
    } catch (JsonProcessingException noJson) {
      return Optional.empty();
    }
  }

  private static Optional<byte[]> decoded(String text) {
    try {
      return Optional.of(Base64.getDecoder().decode(text))
          .filter(key -> RecordJson.keyAndValue(key, null).path("keyBase64").asText().equals(text));
    } catch (IllegalArgumentException noBase64) {
      return Optional.empty();
    }
  }
}
