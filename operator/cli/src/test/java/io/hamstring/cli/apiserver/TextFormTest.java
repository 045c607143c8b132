package io.hamstring.cli.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hamstring.cli.validation.PipelineChecker;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class TextFormTest {

  @Test
  void eachPatternOfTheCrdHasWordsAndEachFormIsUsed() throws IOException {
    try (var crd = PipelineChecker.openCrd()) {
      var patterns = new YAMLMapper().readTree(crd).findValuesAsText("pattern");

      assertThat(patterns).allSatisfy(pattern -> assertThat(TextForm.of(pattern)).isPresent());
      assertThat(patterns)
          .map(pattern -> TextForm.of(pattern).orElseThrow())
          .containsOnly(TextForm.values());
    }
  }
}
