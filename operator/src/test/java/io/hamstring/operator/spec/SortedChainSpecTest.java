package io.hamstring.operator.spec;

import static io.hamstring.operator.spec.ChainSpecs.KEYED;
import static io.hamstring.operator.spec.ChainSpecs.KEYED_TOPIC;
import static io.hamstring.operator.spec.ChainSpecs.READER;
import static io.hamstring.operator.spec.ChainSpecs.SORTED;
import static io.hamstring.operator.spec.ChainSpecs.SORTED_TOPIC;
import static io.hamstring.operator.spec.ChainSpecs.custom;
import static io.hamstring.operator.spec.ChainSpecs.pipeline;
import static io.hamstring.operator.spec.ChainSpecs.sort;
import static io.hamstring.operator.spec.ChainSpecs.spec;
import static io.hamstring.operator.spec.ChainSpecs.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.spec.RequiredTopic.Growth;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Each test also resolves the spec that follows the remedy, and those that only look wrong. */
class SortedChainSpecTest {

  private static final String TIMESTAMP_TYPE = "message.timestamp.type";
  private static final String SLEEPS = "autoscaling: {minReplicas: 0, maxReplicas: 2}";

  private static String problemOf(String... stages) {
    var problems = TestSpecs.resolve(spec(stages)).problems();
    assertThat(problems).hasSize(1);
    return problems.getFirst();
  }

  private static void assertValid(String... stages) {
    assertThat(TestSpecs.resolve(spec(stages)).problems()).isEmpty();
  }

  private static String repartition(String fields) {
    return "{name: keyed, type: repartition, %s}".formatted(fields);
  }

  private static Map<String, RequiredTopic> topicsOf(Pipeline pipeline) {
    return pipeline.topics().stream().collect(Collectors.toMap(RequiredTopic::name, one -> one));
  }

  @Test
  void aTopicOnTheWayHasOneWriter() {
    var first = custom("a", "inputs: {topics: [in]}");
    var second = custom("b", "inputs: {topics: [other]}");
    var merge = repartition("inputs: {stages: [a, b]}");

    assertThat(problemOf(first, second, merge, SORTED))
        .contains("'a' and 'b' write to topic 'pipeline-custom_to_repartition-keyed'");
    assertValid(first, second, merge);
    assertValid(
        with(first, "outputs: {topics: [x, shared]}"),
        with(second, "outputs: {topics: [y, shared]}"),
        repartition("inputs: {topics: [x, y]}"),
        SORTED);
  }

  @Test
  void aSortIsTheOnlyWriterOfItsOutput() {
    var other = custom("other", "inputs: {topics: [in]}, outputs: {topics: [out]}");

    assertThat(problemOf(KEYED, with(SORTED, "outputs: {topics: [out]}"), other))
        .contains("'sorted' and 'other' write to topic 'out'");
  }

  @Test
  void aSortReadsOneTopic() {
    assertThat(problemOf(sort("sorted", "inputs: {topics: [a, b]}")))
        .startsWith("spec.stages[0].inputs")
        .contains("type repartition");
    assertValid(sort("sorted", "inputs: {topics: [a]}"), READER);
    assertValid(KEYED, SORTED, sort("again", "inputs: {stages: [sorted]}"));
  }

  @Test
  void aChainHasNoCycleAndReadsNoDeadLetters() {
    assertThat(problemOf(KEYED, SORTED, with(READER, "outputs: {topics: [orders]}")))
        .contains("creates the cycle");

    var failing = custom("failing", "inputs: {topics: [in]}, onPoison: {deadLetterTopic: orders}");
    assertThat(problemOf(failing, KEYED, SORTED)).contains("dead-letter topic 'orders'");
    assertValid(failing, KEYED);
  }

  @Test
  void onlyTheFirstStageSetsTheTimestamp() {
    var parse = custom("parse", "inputs: {topics: [raw]}");
    var inputs = "inputs: {stages: [parse], topics: [orders]}, ";
    var stamping = repartition(inputs + "config: {timestamp: /at}");

    assertThat(problemOf(parse, stamping, SORTED))
        .startsWith("spec.stages[1].config")
        .contains("stage 'parse'");
    assertValid(parse, stamping);
    assertValid(
        parse, repartition(inputs + "config: {topics: {orders: {timestamp: /at}}}"), SORTED);
    assertValid(
        "{name: stamp, type: repartition, inputs: {topics: [raw]}, config: {timestamp: /at}}",
        custom("parse", "inputs: {stages: [stamp]}"),
        repartition("inputs: {stages: [parse]}, config: {key: /id}"),
        SORTED);
  }

  @Test
  void noStageOfAChainSleeps() {
    assertThat(problemOf(with(KEYED, SLEEPS), SORTED, READER)).startsWith("spec.stages[0].auto");
    assertThat(problemOf(KEYED, with(SORTED, SLEEPS), READER)).startsWith("spec.stages[1].auto");
    assertThat(problemOf(KEYED, SORTED, with(READER, SLEEPS))).startsWith("spec.stages[2].auto");
    assertValid(
        KEYED,
        SORTED,
        READER,
        custom("beside", "inputs: {stages: [keyed]}, " + SLEEPS),
        custom("behind", "inputs: {stages: [reader]}, " + SLEEPS));
  }

  @Test
  void rejectedLateRecordsRequireADestination() {
    var rejecting = SORTED.replace("forward", "reject");

    assertThat(problemOf(KEYED, rejecting)).startsWith("spec.stages[1].config.late");
    assertValid(KEYED, with(rejecting, "onPoison: {deadLetterTopic: late}"));
    assertValid(KEYED, with(rejecting, "onPoison: {then: skip}"));
  }

  @Test
  void noReaderWaitsForATableBehindASort() {
    var feeder = with(READER, "outputs: {topics: [latest]}");
    var lookup = custom("lookup", "inputs: {topics: [in]}, lookupTables: [{name: latest}]");

    assertThat(problemOf(KEYED, SORTED, feeder, lookup))
        .startsWith("spec.stages[3].lookupTables[0]")
        .contains("the sort 'sorted'");
    assertValid(KEYED, SORTED, feeder, lookup.replace("latest}", "latest, waitForFeeder: false}"));
    assertValid(with(KEYED, "outputs: {topics: [latest]}"), SORTED, lookup);
  }

  /** The feeder is paced by the reader's time, so waiting for it would be a deadlock. */
  @Test
  void aStageOfAChainDoesNotWaitForAFeederDownstreamOfIt() {
    var enrich = "inputs: {topics: [raw]}, outputs: {topics: [orders]}, lookupTables: [{name: t}]";
    var stages =
        pipeline(custom("enrich", enrich), KEYED, SORTED, with(READER, "outputs: {topics: [t]}"))
            .stages();

    assertThat(new FeederGraph(stages).feedersOf(stages.getFirst())).isEmpty();
  }

  @Test
  void onlyTheTopicsOnTheWayGetTimestampSettings() {
    var spec =
        spec(KEYED, SORTED, with(READER, "outputs: {topics: [out]}"))
            .replace(
                "9092'", "9092', topics: {config: {%s: LogAppendTime}}".formatted(TIMESTAMP_TYPE));
    var topics = topicsOf(TestSpecs.resolve(spec).pipeline().orElseThrow());

    for (var name : List.of(KEYED_TOPIC, SORTED_TOPIC)) {
      assertThat(topics.get(name).config())
          .containsEntry(TIMESTAMP_TYPE, "CreateTime")
          .containsKeys("message.timestamp.before.max.ms", "message.timestamp.after.max.ms");
    }
    for (var name : List.of("orders", "out")) {
      assertThat(topics.get(name).config()).isEqualTo(Map.of(TIMESTAMP_TYPE, "LogAppendTime"));
    }
    assertThat(topics.values()).noneMatch(RequiredTopic::hasFieldTimestamps);
    assertThat(topics.get(KEYED_TOPIC).growth()).isEqualTo(Growth.FORBIDDEN_FOR_STATE);
  }
}
