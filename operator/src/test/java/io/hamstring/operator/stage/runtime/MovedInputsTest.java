package io.hamstring.operator.stage.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.TestSpecs;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Edits of a pipeline in which the stateful stage {@code totals} follows {@code parse}. */
class MovedInputsTest {

  private static final String PARSE = stage("name: parse, inputs: {topics: [in]}", "Parse");
  private static final String TOTALS = totals("name: totals, group: totals");

  private Pipeline running = pipeline("", PARSE, TOTALS);
  private boolean hasState = true;
  private Map<String, String> annotations = Map.of();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "name: sums",
        "name: sums, group: totals",
        "name: totals, group: totals, topicName: other"
      })
  void stageThatLeavesItsStateBehindRequiresAConfirmation(String fields) {
    var edited = pipeline("", PARSE, totals(fields));
    var group = edited.stages().get(1).group();

    assertThat(problemsOf(edited))
        .singleElement()
        .asString()
        .contains(
            "spec.stages[1]",
            "the state of stage 'totals'",
            "pipeline-custom_to_custom-totals",
            "hamstring.io/new-group=" + group);

    annotations = Map.of(PipelineAnnotations.NEW_GROUP, group);
    assertThat(problemsOf(edited)).isEmpty();
  }

  @Test
  void newPrefixIsRefusedOnlyForAStageWithState() {
    var edited = pipeline("shop.", PARSE, TOTALS);
    assertThat(problemsOf(edited)).singleElement().asString().contains("stage 'totals'");

    hasState = false;
    assertThat(problemsOf(edited)).isEmpty();
  }

  @Test
  void renamesThatKeepTheTopicAreAccepted() {
    var renamed = totals("name: sums, group: totals, topicName: totals");
    var group = pipeline("", PARSE, TOTALS).stages().get(0).group();
    var upstream = PARSE.replace("name: parse", "name: read, group: " + group);

    assertThat(problemsOf(pipeline("", PARSE, TOTALS))).isEmpty();
    assertThat(problemsOf(pipeline("", PARSE, renamed))).isEmpty();
    assertThat(problemsOf(pipeline("", upstream, TOTALS.replace("[parse]", "[read]")))).isEmpty();
  }

  @Test
  void newUpstreamStageRebuildsTheState() {
    var repartition = stage("name: again, inputs: {topics: [in]}", "Forward");
    var moved = totals("name: totals, group: totals, topicName: other");

    assertThat(problemsOf(pipeline("", PARSE, repartition, moved.replace("[parse]", "[again]"))))
        .isEmpty();
  }

  @Test
  void insertedOrRemovedStageRebuildsNothing() {
    var middle = stage("name: middle, inputs: {stages: [parse]}", "Forward");
    var behind = TOTALS.replace("[parse]", "[middle]");
    var moved = behind.replace("group: totals", "group: totals, topicName: other");

    assertThat(problemsOf(pipeline("", PARSE, middle, behind))).as("the topic stays").isEmpty();
    assertThat(problemsOf(pipeline("", PARSE, middle, moved))).hasSize(1);
    running = pipeline("", PARSE, middle, moved);
    assertThat(problemsOf(pipeline("", PARSE, TOTALS))).hasSize(1);
  }

  @Test
  void printedAnnotationConfirmsAllStatefulStages() {
    var second = totals("name: totals2, group: second");
    running = pipeline("", PARSE, TOTALS, second);
    var edited = pipeline("shop.", PARSE, TOTALS, second);

    for (var confirmed : List.of("", "totals", "second")) {
      annotations = Map.of(PipelineAnnotations.NEW_GROUP, confirmed);
      assertThat(problemsOf(edited)).isNotEmpty().allMatch(text -> text.contains("=totals,second"));
    }
    annotations = Map.of(PipelineAnnotations.NEW_GROUP, "totals,second");
    assertThat(problemsOf(edited)).isEmpty();
  }

  @Test
  void otherStagesCanJoinOrReplaceTheStatefulOne() {
    var other = stage("name: export, inputs: {stages: [parse]}", "Export");

    assertThat(problemsOf(pipeline("", PARSE, other))).isEmpty();
    assertThat(problemsOf(pipeline("", PARSE, TOTALS, totals("name: second")))).isEmpty();
  }

  private List<String> problemsOf(Pipeline edited) {
    return new MovedInputs(
            edited, running.stages(), former -> hasState && former.name().startsWith("totals"))
        .problems(PipelineAnnotations.of(annotations));
  }

  private static String totals(String fields) {
    return stage(fields + ", inputs: {stages: [parse]}", "Totals");
  }

  private static String stage(String fields, String className) {
    return "{%s, type: custom, processor: {className: a.%s}}".formatted(fields, className);
  }

  private static Pipeline pipeline(String prefix, String... stages) {
    var spec =
        """
        kafka: {bootstrapServers: 'kafka:9092', topics: {%s}}
        stages: [%s]
        """
            .formatted(prefix.isEmpty() ? "" : "prefix: " + prefix, String.join(", ", stages));
    return TestSpecs.resolve(spec).pipeline().orElseThrow();
  }
}
