package io.hamstring.operator.stage.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.contract.report.Tolerance;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.spec.ReservedPodNames;
import io.hamstring.operator.spec.SecretContent;
import io.hamstring.operator.spec.SecretKeyReference.Source;
import io.hamstring.operator.spec.SecretResolver;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.stage.RolloutHistory;
import io.hamstring.operator.stage.VersionState;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens the status and the rollout ConfigMap that the operator of a release has written. */
@ParameterizedClass(name = "{0}")
@CsvSource({
  "755dffd0, 70076eaf0bab8a31, a4adb77bef06134a",
  "3aeccc53, b93ad8e0e5f19129, 41c4fe2c11025119",
  "e1d08bc8, b93ad8e0e5f19129, 41c4fe2c11025119",
  "72e81e18, b93ad8e0e5f19129, 41c4fe2c11025119",
  "5ad05b9d, 8a4c8d1e8bb1c0a4, ac120453069a2307",
  "fb91b753, 8a4c8d1e8bb1c0a4, ac120453069a2307",
  "ec9e55dd, 8a4c8d1e8bb1c0a4, ac120453069a2307",
  "34c5e337, 8a4c8d1e8bb1c0a4, ac120453069a2307",
  "3d4662199, 8a4c8d1e8bb1c0a4, ac120453069a2307",
  "d19733a3b, 8a4c8d1e8bb1c0a4, ac120453069a2307"
})
class ReleasedObjectsTest {

  private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
  private static final KubernetesSerialization KUBERNETES = new KubernetesSerialization();

  @Parameter(0)
  private String release;

  @Parameter(1)
  private String proven;

  @Parameter(2)
  private String failed;

  private List<JsonNode> objects;

  @BeforeEach
  void read() throws IOException {
    try (var file =
        getClass().getResourceAsStream("/released/" + release + "/failed-rollout.yaml")) {
      objects = YAML.readerFor(JsonNode.class).<JsonNode>readValues(file).readAll();
    }
  }

  @Test
  void statusLosesNoFieldAndShowsThatNobodyHasEditedTheSpec() {
    var stored = object("HamstringPipeline", "p");
    var resource = KUBERNETES.convertValue(stored, HamstringPipeline.class);

    assertThat(KUBERNETES.unmarshal(KUBERNETES.asJson(resource.getStatus()), JsonNode.class))
        .isEqualTo(withoutRepeatedFields(stored.get("status")));
    var applied = AppliedSpec.in(resource).orElseThrow();
    assertThat(applied.isCurrentIn(resource)).isTrue();

    resource.getMetadata().setGeneration(3L);
    resource.getSpec().stages.clear();
    assertThat(applied.isCurrentIn(resource)).isFalse();
    var earlier =
        SpecResolver.resolveApplied(applied.restoreIn(resource).orElseThrow())
            .pipeline()
            .orElseThrow();
    assertThat(earlier.stages().get(0).settings().stage().concurrency()).isEqualTo(2);
  }

  @Test
  void failureIsRemembered() {
    var memory = configMap().history(failed, Instant.EPOCH).orElseThrow();

    assertThat(memory.state()).isEqualTo(VersionState.FAILED);
    assertThat(memory.proven()).isEqualTo(proven);
    assertThat(memory.trial().version()).isEqualTo(failed);
    assertThat(memory.hasOutdatedProof()).isFalse();
    assertThat(memory.tolerance()).isEqualTo(new Tolerance.Unknown());
    assertThat(memory.outputs()).as("an unknown share of outputs").isNull();
    assertThat(memory.failures())
        .containsExactly(
            new RolloutHistory.Failure(
                failed,
                RolloutHistory.Failure.Kind.RECORDS,
                "the setting stage.concurrency",
                "the new worker p-a-new fails: HTTP 500"));
  }

  @Test
  void provenVersionCanReturnWithItsUnchangedSecret() {
    var hash =
        object("Deployment", "p-a").at("/metadata/annotations").get(RolloutConfigMap.FALLBACK_HASH);
    var fallback = configMap().fallbackWith(hash.asText()).orElseThrow();
    var secret = SecretContent.of(Map.of("ADDRESS", "example.org".getBytes(UTF_8)));

    assertThat(PodTemplates.versionOf(fallback)).isEqualTo(proven);
    assertThat(
            SecretResolver.hashOf(
                "security", fallback.getSpec(), Map.of(Source.secret("service"), secret)))
        .hasValue(SecretsStamp.of(fallback).hash());
  }

  @Test
  void sameTemplateHasTheSameVersion() {
    var live =
        KUBERNETES.convertValue(
            object("Deployment", "p-a").at("/spec/template"), PodTemplateSpec.class);
    var desired = KUBERNETES.clone(live);
    desired.getMetadata().getAnnotations().remove(ReservedPodNames.TEMPLATE_HASH);

    assertThat(
            PodTemplates.versionOf(
                PodTemplates.withVersion(desired, Optional.of(live), Optional.empty())))
        .isEqualTo(failed);
  }

  /** These fields only repeated others in another form, and the API server prunes them. */
  private static JsonNode withoutRepeatedFields(JsonNode status) {
    ObjectNode rest = status.deepCopy();
    rest.withObjectProperty("summary").remove(List.of("stages", "symptoms"));
    rest.get("stages").forEach(stage -> ((ObjectNode) stage).remove(List.of("workers", "standby")));
    return rest;
  }

  private RolloutConfigMap configMap() {
    var entries = new TreeMap<String, String>();
    object("ConfigMap", "p-a.rollout")
        .get("data")
        .properties()
        .forEach(entry -> entries.put(entry.getKey(), entry.getValue().asText()));
    return new RolloutConfigMap(entries);
  }

  private JsonNode object(String kind, String name) {
    return objects.stream()
        .filter(
            one ->
                one.get("kind").asText().equals(kind)
                    && one.at("/metadata/name").asText().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
