package io.hamstring.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.spec.TestSpecs;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AppliedSpecTest {

  private final HamstringPipeline resource = TestSpecs.sample("dns-pipeline");

  /** Stores the spec beside a part of a later release, and edits it afterwards. */
  @BeforeEach
  void applyAndEdit() throws IOException {
    resource.getMetadata().setUid("first");
    resource.getMetadata().setGeneration(1L);
    resource.setStatus(new HamstringPipelineStatus());
    resource.getStatus().memory =
        "{\"symptoms\": {\"a\": {\"NEW\": {}}}, \"applied\": %s}"
            .formatted(new ObjectMapper().writeValueAsString(AppliedSpec.of(resource)));
    resource.getMetadata().setGeneration(2L);
    resource.getSpec().kafka.bootstrapServers = "edited:9092";
  }

  @Test
  void effectiveSpecIsTheAppliedOne() {
    assertThat(AppliedSpec.withEffectiveSpec(resource).orElseThrow().getSpec().toJson())
        .isEqualTo(TestSpecs.sample("dns-pipeline").getSpec().toJson());
  }

  @Test
  void statusFromTheBackupOfAnotherResourceDoesNotCount() {
    resource.getMetadata().setUid("second");

    assertThat(AppliedSpec.in(resource)).isEmpty();
  }

  @Test
  void confirmationThatIsPresentAtTheUpgradeCountsAsUsed() {
    resource.getMetadata().setAnnotations(Map.of("hamstring.io/new-group", "totals"));
    assertThat(AppliedSpec.in(resource).orElseThrow().usedConfirmations()).isEmpty();

    var status = resource.getStatus();
    status.memory = status.memory.replace(",\"usedConfirmations\":[]", "");

    assertThat(AppliedSpec.in(resource).orElseThrow().usedConfirmations())
        .containsExactly("totals");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "{\"applied\": 1}",
        "{\"applied\": {\"uid\": \"first\"}}",
        "{\"applied\": {\"uid\": \"first\", \"spec\": \"?\"}}",
        "{\"applied\": {\"uid\": \"first\", \"spec\": \"e30=\"}}"
      })
  void damagedMemoryIsIgnored(String memory) {
    resource.getStatus().memory = memory;

    assertThat(AppliedSpec.in(resource).flatMap(applied -> applied.restoreIn(resource))).isEmpty();
  }
}
