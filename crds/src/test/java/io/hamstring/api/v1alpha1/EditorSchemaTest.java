package io.hamstring.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the JSON Schema that the build generates for editors. */
class EditorSchemaTest {

  private JsonNode spec;

  @BeforeEach
  void readSchema() throws IOException {
    spec =
        new ObjectMapper()
            .readTree(new File("target/pipeline.schema.json"))
            .requiredAt("/then/properties/spec");
  }

  @Test
  void describesEveryFieldOfTheCrdWithStandardKeywords() {
    assertThat(spec.findValuesAsText("description"))
        .isEqualTo(HamstringPipelineCrd.specSchema().findValuesAsText("description"));
    assertThat(spec.toString()).doesNotContain("x-kubernetes-");
  }

  @Test
  void allowsUnknownFieldsOnlyInFreeFormObjects() {
    var stage = spec.requiredAt("/properties/stages/items");

    assertThat(stage.get("additionalProperties").asText()).isEqualTo("false");
    assertThat(stage.requiredAt("/properties/config").has("additionalProperties")).isFalse();
  }

  @Test
  void checksTheFormatOfDurations() {
    var pattern = spec.requiredAt("/properties/timeouts/properties/transaction/pattern").asText();

    assertThat(List.of("1m30s", "50ms", "10", "10 seconds"))
        .filteredOn(text -> text.matches(pattern))
        .containsExactly("1m30s", "50ms");
  }
}
