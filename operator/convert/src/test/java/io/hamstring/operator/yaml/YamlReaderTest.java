package io.hamstring.operator.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlReaderTest {

  @Test
  void ownFieldsWinOverMergedOnesAndEarlierMergesOverLaterOnes() throws IOException {
    var yaml = "a: &a {p: 1, q: 1}\nb: &b {<<: *a, q: 2, r: 2}\nc: {<<: [*b, *a], r: 3}";

    var merged = YamlReader.read("f", stream(yaml)).get(0).content().get("c");

    assertThat(merged).hasToString("{\"r\":3,\"q\":2,\"p\":1}");
  }

  @Test
  void aConfigurationFollowsTheRulesOfHamstring() throws IOException {
    var config = YamlReader.readConfig("f", stream("a: 1\na: n\nb: yes\nitems: [1]\n---\n"));

    assertThat(config).hasToString("{\"a\":\"n\",\"b\":true,\"items\":[1]}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a: &a {<<: *a}  | check for a recursive alias
          a: {<<: 1}      | << must refer to a mapping
          a: !!int x      | does not match its tag
          a: !!map x      | does not match its tag
          a: !env x       | line 1
          """)
  void aMistakeIsNamed(String yaml, String message) {
    assertThatThrownBy(() -> YamlReader.read("f", stream(yaml)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({"ISO-8859-1, Büro", "UTF-16LE, office"})
  void anEncodingWithoutAMarkIsNamed(Charset encoding, String value) {
    var content = new ByteArrayInputStream(("a: " + value).getBytes(encoding));

    assertThatThrownBy(() -> YamlReader.readConfig("f", content))
        .hasMessage("f has an unknown encoding; save it as UTF-8");
  }

  private static InputStream stream(String yaml) {
    return new ByteArrayInputStream(yaml.getBytes(UTF_8));
  }
}
