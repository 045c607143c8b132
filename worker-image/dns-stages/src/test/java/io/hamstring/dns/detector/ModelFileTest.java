package io.hamstring.dns.detector;

import static io.hamstring.dns.TestLogLines.line;
import static io.hamstring.support.TestRecords.batch;
import static io.hamstring.support.TestRecords.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.dns.TestBatchJson;
import io.hamstring.support.TestStageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelFileTest {

  private static final int LENGTH_OF_NAME = 2;

  @TempDir private Path folder;

  @Test
  void theProbabilityIsThatOfTheSecondClass() throws IOException {
    var model = written(longNames()).load(NameScorer.FEATURES);

    assertThat(model.probability(NameScorer.DomainFeatures.of("a.com")))
        .isCloseTo(1 / (1 + Math.exp(20 - 5)), within(1e-6));
    assertThat(model.probability(NameScorer.DomainFeatures.of("a".repeat(26) + ".com")))
        .isCloseTo(1 / (1 + Math.exp(20 - 30)), within(1e-6));
    assertThat(model.checksum()).isEqualTo(ModelResource.sha256(longNames()));
  }

  @Test
  void aDetectorUsesTheModelFileAndReportsItsChecksum() throws Exception {
    var file = written(longNames());
    var config =
        Map.<String, Object>of("model", Map.of("file", file.path(), "sha256", file.sha256()));
    var longName = "a".repeat(40) + ".com";
    var lines =
        TestBatchJson.objects(
            "b",
            line("10.0.0.1", 1, "a.com", "NOERROR"),
            line("10.0.0.1", 2, longName, "NXDOMAIN"),
            line("10.0.0.1", 3, "a" + longName, "NXDOMAIN"));

    try (var detector =
        TestStageSettings.processor(
            StageType.DETECTOR, config, new Output("a", StageType.ALERTER))) {
      var result = detector.process(batch(lines), detector.initialState());

      assertThat(text(result.outputs().get(0).value()))
          .contains("\"domain_names\":[\"" + longName + "\"]", file.sha256())
          .doesNotContain("\"a.com\"");
    }
  }

  @Test
  void aModelWithAnotherChecksumIsNotUsed() throws IOException {
    var file = new ModelFile(written(longNames()).path(), "0".repeat(64));

    assertThatThrownBy(() -> file.load(NameScorer.FEATURES))
        .isInstanceOf(InvalidSettingsException.class)
        .hasMessageContainingAll("config.model.sha256", "0".repeat(64), "so the model is not used");
  }

  @Test
  void unsuitableModelsAreRejected() throws IOException {
    assertRefused(written("PK".getBytes()), "is not a usable ONNX model");
    assertRefused(
        written(TestOnnxModel.logistic(7, 0, 1, 0, 2)), "must have one input of rows of 44 floats");
    assertRefused(
        written(TestOnnxModel.logistic(44, 0, 1, 0, 3)), "must have an output of two floats");
    assertRefused(
        new ModelFile(folder.resolve("absent").toString(), "0".repeat(64)), "does not exist");
    assertRefused(new ModelFile(folder.toString(), "0".repeat(64)), "cannot be read");
  }

  @Test
  void aValidChecksumIsRequired() {
    assertThatThrownBy(() -> processor(Map.of("file", "/models/dga.onnx")))
        .hasMessageContaining("config.model.sha256: is required");
    assertThatThrownBy(() -> processor(Map.of("file", "/models/dga.onnx", "sha256", "abc")))
        .hasMessageContaining("config.model.sha256: must be 64 hexadecimal digits, was 'abc'");
  }

  private static void processor(Map<String, Object> model) {
    TestStageSettings.processor(
        StageType.DETECTOR, Map.of("model", model), new Output("a", StageType.ALERTER));
  }

  private static void assertRefused(ModelFile file, String why) {
    assertThatThrownBy(() -> file.load(NameScorer.FEATURES))
        .isInstanceOf(InvalidSettingsException.class)
        .hasMessageContainingAll("config.model.file: " + file.path(), why);
  }

  private static byte[] longNames() {
    return TestOnnxModel.logistic(NameScorer.FEATURES, LENGTH_OF_NAME, 1, -20, 2);
  }

  private ModelFile written(byte[] bytes) throws IOException {
    var file = Files.write(Files.createTempFile(folder, "model", ".onnx"), bytes);
    return new ModelFile(file.toString(), ModelResource.sha256(bytes));
  }
}
