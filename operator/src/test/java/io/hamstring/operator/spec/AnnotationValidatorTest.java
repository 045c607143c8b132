package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnnotationValidatorTest {

  @ParameterizedTest
  @CsvSource({
    "stop-first, true, is not a stage name",
    "stop-first, 'alerter, %s', is not a stage name",
    "trust-version, *, is not a version",
    "trust-version, alerter, is not a version",
    "restart, @1, there is no stage",
    "restart, removed-stage@1, remove the entry",
    "drop-records, *, is not a stage name",
    "drop-records, true, is not a stage name",
    "new-group, true, is not a consumer group",
    "remove-members, *, group.instance.id",
    "pause-reconciliation, yes, true",
    "stopfirst, alerter, is unknown"
  })
  void warnsAboutMistakes(String name, String value, String warning) {
    assertThat(warnings("hamstring.io/" + name, value))
        .singleElement()
        .asString()
        .startsWith("annotation hamstring.io/" + name + ": ")
        .contains(warning);
  }

  @ParameterizedTest
  @CsvSource({
    "hamstring.io/stop-first, '*, alerter,'",
    "hamstring.io/stop-first, ''",
    "hamstring.io/stop-first, removed-stage",
    "hamstring.io/restart, alerter@1",
    "hamstring.io/trust-version, 0123456789abcdef",
    "hamstring.io/drop-records, removed-stage@2",
    "hamstring.io/new-group, former.group",
    "hamstring.io/pause-reconciliation, false",
    "example.org/stop-first, true"
  })
  void acceptsValidAndUsedEntries(String key, String value) {
    assertThat(warnings(key, value)).isEmpty();
  }

  @Test
  void warningsFitInAConditionMessage() {
    var value =
        IntStream.range(0, 50).mapToObj(i -> i + "X".repeat(4000)).collect(Collectors.joining(","));

    assertThat(String.join("; ", warnings(PipelineAnnotations.STOP_FIRST, value)))
        .hasSizeBetween(1, 4000);
  }

  private static List<String> warnings(String key, String value) {
    var resource = TestSpecs.sample("minimal-pipeline");
    resource.getMetadata().setAnnotations(Map.of(key, value));
    var resolution = SpecResolver.resolve(resource);
    assertThat(resolution.pipeline()).isPresent();
    return resolution.warnings();
  }
}
