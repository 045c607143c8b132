package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Specs at the limits of what the API server stores. */
class StoredJsonTest {

  private static byte[] bytes(String json) {
    return json.getBytes(StandardCharsets.UTF_8);
  }

  private static String lists(int levels) {
    return "[".repeat(levels) + "1" + "]".repeat(levels);
  }

  private static SpecResolution resolve(String config) throws IOException {
    var json =
        """
        {"metadata": {"name": "dns"}, "spec": {"kafka": {"bootstrapServers": "kafka:9092"},
          "stages": [{"config": %s, "name": "own", "type": "custom", "inputs": {"topics": ["in"]},
            "processor": {"className": "org.example.Own"}}]}}
        """
            .formatted(config);
    return SpecResolver.resolve(
        Mappers.JSON.convertValue(StoredJson.read(bytes(json)), HamstringPipeline.class));
  }

  @ParameterizedTest
  @ValueSource(ints = {897, 945, 946, 999, 10_000})
  void deepConfigIsAProblemOfItsField(int levels) throws IOException {
    assertThat(resolve("{\"rules\": " + lists(levels) + "}").problems())
        .containsExactly(
            "spec.stages[0].config.rules: is nested more than 900 levels deep; use fewer levels, or give the value as text");
  }

  @Test
  void wideAndDeepConfigIsAProblemOfItsField() throws IOException {
    var rules = lists(90).replace("1", "1,".repeat(50_000) + "1");

    assertThat(resolve("{\"rules\": " + rules + "}").problems())
        .containsExactly(
            "spec.stages[0].config.rules: has too many deeply nested values; give the value as text");
  }

  @Test
  void longKeyIsAProblemThatDoesNotRepeatIt() throws IOException {
    assertThat(resolve("{\"" + "ü".repeat(25_001) + "\": 1}").problems())
        .containsExactly(
            "spec.stages[0].config: has a key of more than 50000 bytes; shorten the key");
  }

  @Test
  void configAtTheLimitsIsValid() throws IOException {
    var config = "{\"" + "k".repeat(50_000) + "\": " + lists(896) + "}";

    assertThat(resolve(config).problems()).isEmpty();
  }

  @Test
  void onlyDeepLevelsAreLeftOut() throws IOException {
    var text = "\"\\\\\\\"" + "[{".repeat(1_000) + "\\\\\"";
    var shallow = "{\"text\": " + text + ", \"after\": [1]}";
    var deep =
        "{\"a\": %s, \"text\": %s, \"b\": %s, \"after\": [1]}"
            .formatted(lists(1_000).replace("1", "\"]\""), text, lists(2_000));

    var read = (ObjectNode) StoredJson.read(bytes(deep));

    assertThat(read.remove("a")).isEqualTo(read.remove("b"));
    assertThat(read).isEqualTo(Mappers.JSON.readTree(shallow));
  }
}
