package io.hamstring.operator.stage.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.hamstring.operator.desired.DesiredResources;
import io.hamstring.operator.desired.WorkerImage;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.TestSpecs;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OnPoisonEditTest {

  private static final Pipeline PROVEN = pipeline("replicas: 1");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          onPoison: {then: skip}                              | true
          onPoison: {deadLetterTopic: dead}, replicas: 3      | true
          onPoison: {then: skip}, concurrency: 2              | false
          onPoison: {then: skip}, template: {image: 'fix:2'}  | false
          """)
  void anyOtherChangeOfTheVersionCounts(String fields, boolean isOnlyChange) {
    var wanted = pipeline(fields);
    var stored = templateOf(PROVEN);
    stored.getSpec().setSchedulerName("default-scheduler");

    assertThat(
            OnPoisonEdit.isOnlyChange(
                stored, configOf(PROVEN), templateOf(wanted), configOf(wanted)))
        .isEqualTo(isOnlyChange);
  }

  @Test
  void trialDurationIsNotPartOfTheVersion() {
    assertThat(templateOf(pipeline("trial: {duration: 5m}"))).isEqualTo(templateOf(PROVEN));
  }

  private static Pipeline pipeline(String fields) {
    return TestSpecs.with(
            "/stages",
            "[{name: a, type: logserver, outputs: {topics: [out]}, %s}]".formatted(fields))
        .pipeline()
        .orElseThrow();
  }

  private static String configOf(Pipeline pipeline) {
    return DesiredResources.configOf(pipeline.stages().get(0).settings());
  }

  private static PodTemplateSpec templateOf(Pipeline pipeline) {
    var deployment =
        DesiredResources.of(pipeline, WorkerImage.of("worker"), Optional.empty()).stream()
            .filter(Deployment.class::isInstance)
            .map(Deployment.class::cast)
            .findFirst()
            .orElseThrow();
    return PodTemplates.withVersion(
        deployment.getSpec().getTemplate(), Optional.empty(), Optional.empty());
  }
}
