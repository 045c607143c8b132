package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator finds wrong settings of built-in stages before a worker does. */
class BuiltInStageSettingsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | {keyBy: typo}            | stage in, config.keyBy:
          1 | {colour: red}            | stage collect, config.colour:
          4 | {threshold: 2}           | stage detect, config.threshold:
          5 | {updateInterval: often}  | stage alert, config.updateInterval:
          """)
  void wrongSettingIsAProblemOfTheSpec(int stage, String config, String problem) {
    assertThat(check("/stages/" + stage + "/config", config).problems())
        .singleElement()
        .asString()
        .startsWith(problem);
  }

  @Test
  void aMistakeInTheSettingsOfASidecarIsAWarning() {
    var stage =
        "[{name: a, type: custom, inputs: {topics: [in]}, processor: {container: {image: a}}, config: %s}]";
    var typo =
        BuiltInStageSettings.check(
            TestSpecs.with("/stages", stage.formatted("{sidecar: {stat: true}}")));
    var misplaced =
        BuiltInStageSettings.check(TestSpecs.with("/stages", stage.formatted("{state: true}")));
    var good =
        BuiltInStageSettings.check(
            TestSpecs.with("/stages", stage.formatted("{sidecar: {state: true}}")));

    assertThat(typo.pipeline()).isPresent();
    assertThat(typo.warnings())
        .singleElement()
        .asString()
        .startsWith("stage a, config.sidecar.stat: is unknown")
        .contains("state");
    assertThat(misplaced.warnings())
        .singleElement()
        .asString()
        .startsWith("stage a, config.state: is unknown here; move it to config.sidecar.state;");
    assertThat(good.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'{dailyLimit: 5}', config.dailyLimit",
    "'{sidecar: {dailyLimit: 5}}', config.sidecar.dailyLimit"
  })
  void aSettingForTheCodeOfASidecarIsReferredToItsEnvironment(String config, String field) {
    var stage =
        "[{name: a, type: custom, inputs: {topics: [in]}, processor: {container: {image: a}}, config: %s}]";

    assertThat(check("/stages", stage.formatted(config)).warnings())
        .singleElement()
        .asString()
        .startsWith("stage a, " + field + ": ")
        .contains("processor.container.env", "cannot start");
  }

  @Test
  void modelFileIsLeftToTheWorker() {
    var model = "{model: {file: /models/missing.onnx, sha256: '" + "0".repeat(64) + "'}}";

    assertThat(check("/stages/4/config", model).problems()).isEmpty();
  }

  @Test
  void stageWithAnImageOfItsOwnIsLeftToItsTrial() {
    var stage = "{name: in, type: logserver, config: {ofALaterRelease: 1}, template: {image: own}}";

    assertThat(check("/stages", "[" + stage + "]").problems()).isEmpty();
  }

  private static SpecResolution check(String pointer, String yaml) {
    return BuiltInStageSettings.check(TestSpecs.with(pointer, yaml));
  }
}
