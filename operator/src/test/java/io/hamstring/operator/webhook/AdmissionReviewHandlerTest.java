package io.hamstring.operator.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.spec.PipelinePolicy;
import io.hamstring.operator.spec.TestSpecs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AdmissionReviewHandlerTest {

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final List<HamstringPipeline> stored = new ArrayList<>();
  private final AdmissionReviewHandler reviews =
      new AdmissionReviewHandler(names -> stored.stream(), PipelinePolicy.NONE);

  private static ObjectNode pipeline(String name, String spec) {
    var pipeline = MAPPER.createObjectNode();
    pipeline.put("apiVersion", "hamstring.io/v1alpha1").put("kind", "HamstringPipeline");
    pipeline
        .putObject("metadata")
        .put("name", name)
        .put("namespace", "security")
        .put("generation", 1)
        .put("uid", "uid-of-" + name);
    pipeline.set("spec", TestSpecs.tree(spec));
    pipeline.putObject("status").put("observedGeneration", "no number");
    return pipeline;
  }

  private void store(ObjectNode pipeline) {
    stored.add(MAPPER.convertValue(pipeline.deepCopy().without("status"), HamstringPipeline.class));
  }

  private JsonNode review(String operation, ObjectNode before, ObjectNode now) {
    var review = MAPPER.createObjectNode();
    review.put("apiVersion", "admission.k8s.io/v1").put("kind", "AdmissionReview");
    var request = review.putObject("request").put("uid", "705ab4f5").put("operation", operation);
    request.put("namespace", "security").set("object", now);
    request.set("oldObject", before);
    var answer = reviews.review(review);
    assertThat(answer.at("/apiVersion").asText()).isEqualTo("admission.k8s.io/v1");
    assertThat(answer.at("/kind").asText()).isEqualTo("AdmissionReview");
    assertThat(answer.at("/response/uid").asText()).isEqualTo("705ab4f5");
    return answer.get("response");
  }

  private JsonNode create(String name, String spec) {
    return review("CREATE", null, pipeline(name, spec));
  }

  @Test
  void validPipelineIsAllowed() {
    var response = create("dns", TestSpecs.GOOD);

    assertThat(response.get("allowed").asBoolean()).isTrue();
    assertThat(response.has("status")).isFalse();
    assertThat(response.has("warnings")).isFalse();
  }

  @Test
  void aPipelineThatUsesARegistryRequiresAMapping() {
    var spec =
        """
        kafka: {bootstrapServers: 'kafka:9092'}
        schemaRegistry: {url: 'https://registry'}
        stages:
          - {name: a, type: custom, processor: {className: a.B}, inputs: {topics: [in], valueFormat: registry}}
        """;

    assertThat(create("a", spec).at("/status/message").asText())
        .startsWith("spec.schemaRegistry.mapping: is required; set v2 for a new pipeline");
    assertThat(create("a", spec.replace("registry'", "registry', mapping: v1")).has("status"))
        .isFalse();
    assertThat(create("a", spec.replace(", valueFormat: registry", "")).has("status")).isFalse();
  }

  @Test
  void allProblemsAreReportedTogether() {
    var response =
        create(
            "dns",
            TestSpecs.GOOD
                .replace("[detect]", "[detekt]")
                .replace("'kafka:9092'", "'kafka:9092', consumerConfig: {group.id: a}"));

    assertThat(response.get("allowed").asBoolean()).isFalse();
    assertThat(response.at("/status/code").asInt()).isEqualTo(422);
    assertThat(response.at("/status/message").asText())
        .contains("spec.stages[5].inputs.stages[0]: is 'detekt'")
        .contains("spec.kafka.consumerConfig[\"group.id\"]: cannot be set here");
  }

  @Test
  void settingsWithoutEffectAreWarnings() {
    var response = create("dns", TestSpecs.GOOD + "batch: {stages: {colour: {size: 2}}}\n");

    assertThat(response.get("allowed").asBoolean()).isTrue();
    assertThat(response.at("/warnings/0").asText())
        .startsWith("spec.batch.stages.colour: is neither a stage")
        .hasSizeLessThanOrEqualTo(256);
  }

  @Test
  void malformedAnnotationIsAWarningEvenIfTheSpecIsUnchangedAndInvalid() {
    var before = pipeline("dns", TestSpecs.GOOD.replace("[detect]", "[detekt]"));
    var after = before.deepCopy();
    after.withObject("/metadata/annotations").put("hamstring.io/trust-version", "*");

    var response = review("UPDATE", before, after);

    assertThat(response.get("allowed").asBoolean()).isTrue();
    assertThat(response.at("/warnings/0").asText()).contains("'*' is not a version");
  }

  @Test
  void pipelineWithAConflictIsRejected() {
    store(pipeline("older", TestSpecs.GOOD));

    var response = create("newer", TestSpecs.GOOD);

    assertThat(response.get("allowed").asBoolean()).isFalse();
    assertThat(response.at("/status/message").asText())
        .contains("topic ", " is already used by another pipeline", "set spec.kafka.topics.prefix")
        .doesNotContain("older", "rename one of the pipelines");
    assertThat(
            create("newer", TestSpecs.GOOD.replace("kafka:9092", "elsewhere:9092")).get("allowed"))
        .isEqualTo(MAPPER.getNodeFactory().booleanNode(true));
  }

  /** A change without new conflicts is allowed. */
  @Test
  void existingConflictDoesNotBlockChanges() {
    var mine = pipeline("mine", TestSpecs.GOOD);
    store(pipeline("other", TestSpecs.GOOD));
    store(mine);
    var edited = pipeline("mine", TestSpecs.GOOD + "suspend: true\n");

    assertThat(review("UPDATE", mine, edited).get("allowed").asBoolean()).isTrue();
  }

  @Test
  void changeWithANewConflictIsRejected() {
    var before = pipeline("mine", TestSpecs.GOOD.replace("kafka:9092", "elsewhere:9092"));
    store(pipeline("other", TestSpecs.GOOD));
    store(before);

    var response = review("UPDATE", before, pipeline("mine", TestSpecs.GOOD));

    assertThat(response.get("allowed").asBoolean()).isFalse();
  }

  @Test
  void changedSpecOfAnotherPipelineIsNoticed() {
    var other = pipeline("other", TestSpecs.GOOD);
    store(other);
    assertThat(create("mine", TestSpecs.GOOD).get("allowed").asBoolean()).isFalse();

    stored.clear();
    other.set("spec", TestSpecs.tree(TestSpecs.GOOD.replace("kafka:9092", "elsewhere:9092")));
    ((ObjectNode) other.get("metadata")).put("generation", 2);
    store(other);

    assertThat(create("mine", TestSpecs.GOOD).get("allowed").asBoolean()).isTrue();
  }

  /** Labels and finalizers of a pipeline with an invalid spec must stay changeable. */
  @Test
  void changesOutsideAnInvalidSpecAreAllowed() {
    var bad = pipeline("dns", "{}");
    var labelled = bad.deepCopy();
    ((ObjectNode) labelled.get("metadata")).putObject("labels").put("a", "b");
    var leaving = pipeline("dns", "stages: []");
    ((ObjectNode) leaving.get("metadata")).put("deletionTimestamp", "2026-11-29T00:00:00Z");

    assertThat(review("UPDATE", bad, labelled).get("allowed").asBoolean()).isTrue();
    assertThat(review("UPDATE", bad, leaving).get("allowed").asBoolean()).isTrue();
    assertThat(review("DELETE", bad, null).get("allowed").asBoolean()).isTrue();
    assertThat(review("UPDATE", bad, pipeline("dns", "stages: []")).get("allowed").asBoolean())
        .isFalse();
  }

  @Test
  void invalidReviewIsRejected() {
    assertThatThrownBy(() -> reviews.review(MAPPER.createObjectNode()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("AdmissionReview");
  }

  @Test
  void recreatedPipelineHasItsNewClaims() {
    store(pipeline("other", TestSpecs.GOOD.replace("kafka:9092", "elsewhere:9092")));
    assertThat(create("mine", TestSpecs.GOOD).get("allowed").asBoolean()).isTrue();

    stored.clear();
    var recreated = pipeline("other", TestSpecs.GOOD);
    recreated.withObjectProperty("metadata").put("uid", "second");
    store(recreated);

    assertThat(create("mine", TestSpecs.GOOD).get("allowed").asBoolean()).isFalse();
  }

  @Test
  void policyOfTheAdministratorApplies() {
    var policy = PipelinePolicy.of(Map.of("HAMSTRING_WORKER_RESTRICTIONS", "{\"enabled\": true}"));
    var review = TestSpecs.tree("{kind: AdmissionReview, request: {uid: a, operation: CREATE}}");
    review
        .withObjectProperty("request")
        .set("object", pipeline("dns", TestSpecs.GOOD + "template: {image: mine}"));

    var answer = new AdmissionReviewHandler(names -> stored.stream(), policy).review(review);

    assertThat(answer.at("/response/status/message").asText()).contains("sets image 'mine'");
  }
}
