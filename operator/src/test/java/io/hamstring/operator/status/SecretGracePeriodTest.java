package io.hamstring.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.operator.spec.SecretContent;
import io.hamstring.operator.spec.SecretKeyReference;
import io.hamstring.operator.spec.SecretResolver;
import io.hamstring.operator.spec.TestSpecs;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SecretGracePeriodTest {

  private final HamstringPipeline resource = TestSpecs.sample("minimal-pipeline");
  private SecretGracePeriod period = SecretGracePeriod.NONE;
  private SecretContent password = SecretContent.ABSENT;

  SecretGracePeriodTest() {
    resource.getMetadata().setGeneration(1L);
  }

  /** A second Secret, for the workers' environment, is always missing. */
  private boolean isActiveAt(int second) {
    var spec =
        TestSpecs.resolve(
            """
            kafka:
              bootstrapServers: kafka:9092
              authentication: {type: scram-sha-512, username: a, passwordSecret: {name: user, key: password}}
            template: {envFrom: [{secretRef: {name: other}}]}
            stages: [{name: alerter, type: alerter, inputs: {topics: [in]}}]
            """);
    assertThat(spec.problems()).isEmpty();
    var resolved =
        SecretResolver.resolve(spec, Map.of(SecretKeyReference.Source.secret("user"), password));
    period = period.next(resource, resolved, Instant.ofEpochSecond(second));
    return period.isActive();
  }

  @Test
  void eachGenerationGetsOneMinute() {
    assertThat(isActiveAt(0)).isTrue();
    assertThat(isActiveAt(59)).isTrue();
    assertThat(isActiveAt(60)).isFalse();
    assertThat(isActiveAt(70)).isFalse();

    storeStalled();
    resource.getMetadata().setGeneration(2L);
    assertThat(isActiveAt(80)).isTrue();
  }

  @Test
  void aStalledGenerationStaysStalledAfterAnOperatorRestart() {
    storeStalled();

    assertThat(isActiveAt(0)).isFalse();
  }

  @Test
  void aMissingKeyIsAwaitedButAnInvalidOrForbiddenSecretIsNot() {
    password = SecretContent.of(Map.of());
    assertThat(isActiveAt(0)).isTrue();

    password = SecretContent.of(Map.of("password", new byte[0]));
    assertThat(isActiveAt(1)).isFalse();

    password = SecretContent.forbidden("forbidden");
    assertThat(isActiveAt(2)).isFalse();
  }

  private void storeStalled() {
    var stalled = new PipelineCondition();
    stalled.type = "Stalled";
    stalled.status = "True";
    var status = new HamstringPipelineStatus();
    status.observedGeneration = 1L;
    status.conditions = List.of(stalled);
    resource.setStatus(status);
  }
}
