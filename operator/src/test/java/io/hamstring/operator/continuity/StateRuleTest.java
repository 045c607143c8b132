package io.hamstring.operator.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Edits of a pipeline in which the stateful stage {@code totals} follows {@code parse}. */
class StateRuleTest extends EditScenario {

  private static final String CHAIN = spec(PARSE, TOTALS);
  private static final String EXTERNAL = spec(TOTALS.replace("stages: [parse]", "topics: [in]"));
  private static final String MOVED = totals("name: totals, group: totals, topicName: other");

  private static String totals(String fields) {
    return TOTALS.replace("name: totals, group: totals", fields);
  }

  private static String withPrefix(String prefix, String spec) {
    return withKafka("topics: {prefix: " + prefix + "}", spec);
  }

  @BeforeEach
  void runTheChain() {
    stateful = Set.of("totals", "second");
    run(CHAIN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "name: sums",
        "name: sums, group: totals",
        "name: totals, group: totals, topicName: other"
      })
  void stageThatLeavesItsStateBehindRequiresAConfirmation(String fields) {
    var edited = spec(PARSE, totals(fields));
    var refusal = refusalOf(edited);

    assertThat(refusal).contains("spec.stages[1]", "the state of stage 'totals'", BETWEEN);
    confirmAsPrinted(refusal, edited);
  }

  @Test
  void newPrefixIsRefusedOnlyForAStageWithState() {
    assertThat(refusalOf(withPrefix("shop.", CHAIN))).contains("stage 'totals'");

    stateful = Set.of();
    run(CHAIN);
    assertAccepted(withPrefix("shop.", CHAIN));
  }

  @Test
  void otherExternalInputRequiresAConfirmation() {
    run(EXTERNAL);
    var edited = EXTERNAL.replace("[in]", "[other]");

    confirmAsPrinted(refusalOf(edited), edited);
  }

  @Test
  void newGroupRequiresAConfirmationAlthoughItsOffsetsAreCopied() {
    commit("totals", "in");
    commit("copy", "in");
    run(EXTERNAL);
    var edited = EXTERNAL.replace("group: totals", "group: copy");

    var refusal = refusalOf(edited);

    assertThat(refusal).contains("drops the state", "set group to totals");
    confirmAsPrinted(refusal, edited);
  }

  @Test
  void inputsCanBeAddedOrRemoved() {
    var two = EXTERNAL.replace("topics: [in]", "topics: [in, more]");
    run(EXTERNAL);
    apply(two);
    assertAccepted(EXTERNAL);
  }

  @Test
  void renamesThatKeepTheTopicAreAccepted() {
    assertAccepted(spec(PARSE, totals("name: sums, group: totals, topicName: totals")));
    assertAccepted(CHAIN.replace("name: parse", "name: read").replace("[parse]", "[read]"));
  }

  @Test
  void newUpstreamStageRebuildsTheStateOnlyFromAllOfTheSameInput() {
    var again = stage("name: again, inputs: {topics: [in]}", "Forward");
    var parse = PARSE.replace("[in]}", "[in]}, outputs: {topics: [parsed]}");
    var edited = spec(parse, again, MOVED.replace("[parse]", "[again]"));
    fill("in", "out");

    assertAccepted(edited);
    assertThat(refusalOf(withKafka("autoOffsetReset: latest", edited))).contains("drops the state");
    assertThat(refusalOf(edited.replace(again, again.replace("[in]", "[other]"))))
        .contains("drops the state");
  }

  @Test
  void insertedOrRemovedStageRebuildsNothing() {
    var middle = stage("name: middle, inputs: {stages: [parse]}", "Forward");
    var longer = spec(PARSE, middle, MOVED.replace("[parse]", "[middle]"));

    assertAccepted(spec(PARSE, middle, TOTALS.replace("[parse]", "[middle]")));
    assertThat(refusalOf(longer)).contains("drops the state");
    run(longer);
    assertThat(refusalOf(CHAIN)).contains("drops the state");
  }

  @Test
  void printedAnnotationConfirmsAllStatefulStages() {
    var both = spec(PARSE, TOTALS, totals("name: second, group: second"));
    run(both);
    var edited = withPrefix("shop.", both);

    annotation = "second";
    confirmAsPrinted(refusalOf(edited), edited);
  }

  @Test
  void otherStagesCanJoinOrReplaceTheStatefulOne() {
    assertAccepted(spec(PARSE, stage("name: export, inputs: {stages: [parse]}", "Export")));
    assertAccepted(spec(PARSE, TOTALS, totals("name: second")));
  }

  @Test
  void statefulSidecarIsRenamedOnlyToAStatefulOneWithTheSameSource() {
    var sidecar =
        "{name: %s, type: custom, processor: {container: {image: i}}, inputs: {%s},"
            + " config: {sidecar: {state: %s}}}";
    var parse = PARSE.replace("[in]}", "[in]}, outputs: {topics: [parsed]}");
    run(spec(parse, sidecar.formatted("totals", "stages: [parse]", true)));

    assertAccepted(spec(parse, sidecar.formatted("mail", "stages: [parse]", false)));
    assertAccepted(spec(parse, sidecar.formatted("stock", "topics: [deliveries]", true)));
    assertThat(refusalOf(spec(parse, sidecar.formatted("sums", "stages: [parse]", true))))
        .contains("drops the state");
  }

  @Test
  void confirmationAppliesOnce() {
    annotation = "totals";
    assertThat(rules(CHAIN).warningsWithoutEdit()).singleElement().asString().contains("totals");
    var first = withPrefix("first.", CHAIN);
    apply(first);
    assertThat(rules(first).warningsWithoutEdit()).isEmpty();

    var second = withPrefix("second.", CHAIN);
    confirmAsPrinted(refusalOf(second), second);
    assertThat(annotation).isEqualTo("totals@2");
    apply(second);

    assertThat(refusalOf(CHAIN)).endsWith("new-group=totals@3");
  }

  @Test
  void confirmationOfAGroupThatHasNotStartedOutlastsOtherEdits() {
    var export =
        stage(
            "name: export, group: export, inputs: {topics: [in]}, outputs: {topics: [x]}",
            "Export");
    fill("in", "x");
    annotation = "export";

    apply(CHAIN);
    apply(spec(PARSE, TOTALS, export.replace("group:", "suspend: true, group:")));
    apply(spec(PARSE, TOTALS, export));

    assertThat(used).containsExactly("export");
  }
}
