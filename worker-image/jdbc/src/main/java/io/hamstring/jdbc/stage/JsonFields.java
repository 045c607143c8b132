package io.hamstring.jdbc.stage;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.hamstring.jdbc.dialect.Decimal;
import io.hamstring.jdbc.dialect.Dialect;
import io.hamstring.support.Json;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Extracts the fields referenced by statement parameters from a JSON document in one pass. No tree
 * is built, because a tree can require thirty times the memory of the text.
 */
final class JsonFields {

  private static final JsonFactory TEXT = new JsonFactory();

  private final Map<String, JsonFields> members = new HashMap<>();
  private final Map<Integer, JsonFields> items = new HashMap<>();

  /** The requested paths that end at this node of the document. */
  private final List<List<String>> ending = new ArrayList<>();

  /** The requested paths that continue below this node. */
  private final List<List<String>> passing = new ArrayList<>();

  JsonFields(List<List<String>> paths) {
    this(paths, 0);
  }

  private JsonFields(List<List<String>> paths, int depth) {
    paths.forEach(path -> (path.size() == depth ? ending : passing).add(path));
    passing.stream()
        .collect(Collectors.groupingBy(path -> path.get(depth)))
        .forEach((name, same) -> members.put(name, new JsonFields(same, depth + 1)));
    passing.stream()
        .filter(path -> path.get(depth).matches("[0-9]{1,9}"))
        .collect(Collectors.groupingBy(path -> Integer.valueOf(path.get(depth))))
        .forEach((index, same) -> items.put(index, new JsonFields(same, depth + 1)));
  }

  /**
   * The values for {@link Dialect#bind} by path; empty if the bytes are not a JSON object or array.
   *
   * @throws IOException if the document is not valid JSON, or exceeds a limit of the parser
   */
  Optional<Map<List<String>, Object>> read(byte[] document) throws IOException {
    try (var json = Json.documentParser(document)) {
      if (json.nextToken() == null || !json.currentToken().isStructStart()) {
        return Optional.empty();
      }
      var values = new HashMap<List<String>, Object>();
      readParts(json, values);
      return json.nextToken() == null ? Optional.of(values) : Optional.empty();
    }
  }

  private void readParts(JsonParser json, Map<List<String>, Object> values) throws IOException {
    boolean isArray = json.isExpectedStartArrayToken();
    for (int index = 0; !json.nextValue().isStructEnd(); index++) {
      var part = isArray ? items.get(index) : members.get(json.currentName());
      if (part == null) {
        json.skipChildren();
      } else {
        part.readValue(json, values);
      }
    }
  }

  private void readValue(JsonParser json, Map<List<String>, Object> values) throws IOException {
    // If an object has duplicate member names, the last one wins.
    passing.forEach(values::remove);
    boolean hasParts = !passing.isEmpty() && json.currentToken().isStructStart();
    if (ending.isEmpty()) {
      if (hasParts) {
        readParts(json, values);
      }
      return;
    }
    var value = valueOf(json);
    ending.forEach(path -> values.put(path, value));
    if (hasParts) {
      try (var again = TEXT.createParser((String) value)) {
        again.nextToken();
        readParts(again, values);
      }
    }
  }

  private static Object valueOf(JsonParser json) throws IOException {
    return switch (json.currentToken()) {
      case VALUE_NULL -> null;
      case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
      case VALUE_NUMBER_INT ->
          json.getNumberType() == JsonParser.NumberType.BIG_INTEGER
              ? Decimal.of(json)
              : (Object) json.getLongValue();
      case VALUE_NUMBER_FLOAT -> Decimal.of(json);
      case VALUE_STRING -> json.getText();
      default -> textOf(json);
    };
  }

  private static String textOf(JsonParser json) throws IOException {
    var text = new StringWriter();
    try (var copy = TEXT.createGenerator(text)) {
      copy.copyCurrentEventExact(json);
      while (!copy.getOutputContext().inRoot()) {
        json.nextToken();
        copyToken(json, copy);
      }
    }
    return text.toString();
  }

  private static void copyToken(JsonParser json, JsonGenerator copy) throws IOException {
    if (json.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
      copy.writeNumber(Decimal.of(json).toString());
    } else {
      copy.copyCurrentEventExact(json);
    }
  }
}
