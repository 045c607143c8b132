package io.hamstring.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Optional;

/** Reads a line that must be one JSON object, and diagnoses common mistakes. */
final class JsonLine {

  /** A token takes up to 60 bytes in the tree. A record of 1 MiB has at most 1,048,576 tokens. */
  private static final int MAX_TOKENS = 2_000_000;

  private static final String AS_STRING = "; write the key or value as a JSON string";

  /** Parses decimals exactly, so that numbers keep all of their digits. */
  private static final JsonMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS).build())
                  .build())
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  private JsonLine() {}

  static Optional<ObjectNode> object(byte[] line) {
    try {
      return JSON.readTree(line) instanceof ObjectNode object
          ? Optional.of(object)
          : Optional.empty();
    } catch (IOException | NumberFormatException noJson) {
      return Optional.empty();
    }
  }

  /** Why a line is not a JSON object, with a remedy. Empty if no common mistake is recognized. */
  static Optional<String> mistake(byte[] line) {
    var text = new String(line, UTF_8).stripTrailing();
    if (text.matches("(?s)\\s*\\[\\s*(\\{.*)?")) {
      return Optional.of("it begins a JSON array; write one object per line with jq -c '.[]'");
    }
    if (!text.stripLeading().startsWith("{")) {
      return Optional.empty();
    }
    try {
      JSON.readTree(text);
      return Optional.of(
          "it has bytes that are not UTF-8; write binary data as keyBase64 and valueBase64");
    } catch (JsonEOFException early) {
      return Optional.of(
          "the object does not end in this line; write one per line with jq -c . or with --pretty-print=false of rpk");
    } catch (MismatchedInputException trailing) {
      return Optional.of("more text follows the object; write one per line with jq -c .");
    } catch (StreamConstraintsException limit) {
      var cause = limit.getOriginalMessage().replaceFirst(", from `.*`", "");
      return Optional.of("it exceeds a limit: " + cause + AS_STRING);
    } catch (JsonProcessingException invalid) {
      return Optional.ofNullable(invalid.getLocation())
          .map(at -> mistakeAt(text, Math.clamp(at.getCharOffset(), 0, text.length())));
    } catch (NumberFormatException hugeExponent) {
      return Optional.of("the exponent of a number is out of range" + AS_STRING);
    }
  }

  private static String mistakeAt(String text, int index) {
    var rest = text.substring(index);
    if (rest.equals(",")) {
      return "it ends with a comma; remove it";
    }
    return text.substring(0, index).stripTrailing().endsWith(",") && rest.matches("(?s)[]}].*")
        ? "it has a comma before the bracket in column " + (index + 1) + "; remove it"
        : "it is not valid JSON in UTF-8 near column "
            + (index + 1)
            + "; check its commas, and write names and texts in double quotes";
  }
}
