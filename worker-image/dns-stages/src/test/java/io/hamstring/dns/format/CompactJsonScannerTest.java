package io.hamstring.dns.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import io.hamstring.dns.format.LogLineBatch.MalformedBatchException;
import io.hamstring.support.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the scanner with the JSON parser, which reads each batch that begins with a blank. */
class CompactJsonScannerTest {

  private static final String LINE =
      "{\"a\":\"x.y\",\"ab\":\"\\u00e9\\n\\\\\\\"\",\"Aa\":[0,-1,0.000001,1.5E-7,\"\"],\"b\":[],\"\":null,\"c\":true}";

  private static final List<String> NAMES = List.of("a", "ab", "Aa", "BB", "b", "", "c", "d");

  private static final List<String> INSERTIONS =
      List.of(
          "| |\"|\\|\\\"|\\\\|,|:|{|}|[|]|0|1|-|.|E|e|A|/|\n|\177|é|\\/|\\u0041|E+9999999999|{}"
              .split("\\|"));

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachSmallChangeOfABatchIsReadAsTheParserReadsIt(boolean quoted) throws Exception {
    var line = Json.line(LINE).orElseThrow();
    var batch = batch(new String(quoted ? Json.quoted(line) : Json.bytes(line), UTF_8));
    assertThat(LogLineBatch.parse(batch.getBytes(UTF_8)).data())
        .hasOnlyElementsOfType(CompactLine.class)
        .startsWith(line);

    for (int i = 0; i < batch.length(); i++) {
      assertSameResult(batch.substring(0, i));
      for (var insertion : INSERTIONS) {
        assertSameResult(batch.substring(0, i + 1) + insertion + batch.substring(i + 1));
        assertSameResult(batch.substring(0, i) + insertion + batch.substring(i + 1));
      }
    }
  }

  @Test
  void linesBeyondTheScannersLimitsAreReadAsTheParserReadsThem() {
    assertSameResult(batch("{\"Aa\":1,\"BB\":2}"));
    assertSameResult(batch("{\"a\":" + "1".repeat(2_000) + "}"));
    assertSameResult(batch("{\"" + "a".repeat(60_000) + "\":1}"));
    for (int count = 127; count <= 130; count++) {
      var fields = IntStream.range(0, count).mapToObj(i -> "\"f" + i + "\":1");
      assertSameResult(batch(fields.collect(Collectors.joining(",", "{", "}"))));
    }
  }

  @Test
  void eachCharacterIsQuotedAsTheLibraryQuotesIt() {
    var all = new StringBuilder();
    IntStream.rangeClosed(0, Character.MAX_VALUE).forEach(code -> all.append((char) code));
    var line = Json.object().put("a", all.toString());

    assertThat(Json.quoted(line))
        .isEqualTo(Json.bytes(TextNode.valueOf(new String(Json.bytes(line), UTF_8))));
  }

  private static String batch(String line) {
    var lines = List.of(line.getBytes(UTF_8), "{\"d\":false}".getBytes(UTF_8));
    return new String(LogLineBatch.encode("r", "b", "1", "2", lines), UTF_8);
  }

  private static void assertSameResult(String batch) {
    assertThat(result(batch)).as("%s", batch).isEqualTo(result(" " + batch));
  }

  private static List<Object> result(String text) {
    try {
      var batch = LogLineBatch.parse(text.getBytes(UTF_8));
      var result = new ArrayList<Object>(batch.data());
      result.add(new String(batch.encodedWith(batch.rowId(), batch.data()), UTF_8));
      batch.data().forEach(line -> NAMES.forEach(name -> result.add(line.get(name))));
      return result;
    } catch (MalformedBatchException malformed) {
      return List.of(malformed.getMessage());
    }
  }
}
