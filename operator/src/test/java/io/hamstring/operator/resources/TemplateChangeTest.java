package io.hamstring.operator.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.hamstring.operator.spec.ReservedPodNames;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how a failed rollout names its change. */
class TemplateChangeTest {

  private static final TemplateChange.Version OLD = version("worker:1", "{stage: {name: a}}", "1");

  @Test
  void imageSettingsAndSecretsAreNamedWithoutTheValuesOfSettings() {
    var current = version("worker:2", "{stage: {name: a, config: {token: secret}}}", "2");

    assertThat(TemplateChange.between(OLD, current))
        .isEqualTo(
            "the image of container worker to worker:2, the setting stage.config.token, the values from Secrets");
  }

  @Test
  void anyOtherChangeIsOneOfThePodTemplate() {
    assertThat(TemplateChange.between(OLD, version("worker:1", "", "1")))
        .isEqualTo("the pod template");
  }

  private static TemplateChange.Version version(String image, String config, String secrets) {
    var pod =
        new PodSpecBuilder().addNewContainer().withName("worker").withImage(image).endContainer();
    return new TemplateChange.Version(
        Map.of(ReservedPodNames.SECRETS_HASH, secrets), pod.build(), config);
  }
}
