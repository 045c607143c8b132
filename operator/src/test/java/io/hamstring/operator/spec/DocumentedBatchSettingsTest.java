package io.hamstring.operator.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The manual's complete pipeline is valid and results in the documented batch settings. */
class DocumentedBatchSettingsTest {

  @Test
  void eachStageGetsTheLimitsOfItsRow() throws IOException {
    var page = Files.readString(Path.of("docs/configuration.md"));
    var yaml = page.split("```(yaml)?\n")[1];
    var resource = new KubernetesSerialization().unmarshal(yaml, HamstringPipeline.class);

    var resolution = SpecResolver.resolve(resource);

    assertThat(CrdValidator.violations(resource.getSpec().toJson())).isEmpty();
    assertThat(resolution.problems()).isEmpty();
    assertThat(resolution.warnings()).isEmpty();
    assertThat(resolution.pipeline().orElseThrow().stages())
        .hasSize(3)
        .allSatisfy(stage -> assertThat(page).contains(rowOf(stage)));
  }

  private static String rowOf(PipelineStage stage) {
    var limits = stage.settings().effectiveBatchLimits(BatchLimits.NONE);
    return "| `%s` | %d | %ds |"
        .formatted(stage.name(), limits.size(), limits.timeout().toSeconds());
  }
}
