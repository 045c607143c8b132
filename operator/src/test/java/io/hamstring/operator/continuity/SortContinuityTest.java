package io.hamstring.operator.continuity;

import static io.hamstring.operator.spec.ChainSpecs.KEYED;
import static io.hamstring.operator.spec.ChainSpecs.KEYED_TOPIC;
import static io.hamstring.operator.spec.ChainSpecs.READER;
import static io.hamstring.operator.spec.ChainSpecs.SORTED;
import static io.hamstring.operator.spec.ChainSpecs.custom;
import static io.hamstring.operator.spec.ChainSpecs.sort;
import static io.hamstring.operator.spec.ChainSpecs.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.telemetry.TopicRetention;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortContinuityTest extends EditScenario {

  private static final String WRITER = with(KEYED, "group: keyed, outputs: {topics: [by-key]}");
  private static final String BEHIND_IT =
      spec(WRITER, sort("sorted", "inputs: {topics: [by-key]}"));

  private void runWriter(boolean keepsTimestamps) {
    fill("orders", "by-key");
    commit("keyed", "orders");
    retentions.put("orders", new TopicRetention("orders", Long.MAX_VALUE, false));
    retentions.put("by-key", new TopicRetention("by-key", Long.MAX_VALUE, keepsTimestamps));
    run(spec(WRITER));
  }

  @Test
  void aSortCanBeAddedBehindAnExistingTopic() {
    runWriter(true);

    assertAccepted(BEHIND_IT);
  }

  @Test
  void aNewSortWaitsWhileATopicOnTheWayReplacesTimestamps() {
    runWriter(false);

    var refusal = refusalOf(BEHIND_IT);

    assertThat(refusal).contains("topic by-key has message.timestamp.type=LogAppendTime");
    confirmAsPrinted(refusal, BEHIND_IT);
  }

  @Test
  void aRunningChainIsEditedWithoutAskingKafka() {
    run(spec(KEYED, SORTED, READER));
    outage = new Answer.Pending();

    assertAccepted(spec(KEYED, SORTED.replace("30s", "1m"), READER));
  }

  @Test
  void aSortKeepsItsInputUnlessTheUserAcceptsTheRisk() {
    stateful = Set.of("sorted");
    run(spec(KEYED, SORTED, READER));
    var filter = custom("filter", "inputs: {stages: [keyed]}");
    var edited = spec(KEYED, filter, sort("sorted", "inputs: {stages: [filter]}"), READER);

    var refusal = refusalOf(edited);

    assertThat(refusal).contains(KEYED_TOPIC, "the sort's buffer");
    confirmAsPrinted(refusal, edited);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sorted", "renamed"})
  void anotherTypeTakesOverTheGroupOfASortOnlyIfTheUserGivesUpItsBuffer(String name) {
    var fields = "group: g, inputs: {topics: [orders]}";
    stateful = Set.of("sorted");
    run(spec(sort("sorted", fields)));
    var edited = spec(custom(name, fields));

    var refusal = refusalOf(edited);

    assertThat(refusal).contains("the sort's buffer", "remove the sort first");
    confirmAsPrinted(refusal, edited);
  }

  @Test
  void aRenamedSortKeepsItsBufferWithItsGroup() {
    var fields = "group: g, inputs: {topics: [orders]}";
    stateful = Set.of("sorted");
    run(spec(sort("sorted", fields)));

    assertAccepted(spec(sort("renamed", fields)));
  }

  @Test
  void aSortCanBeRemovedBeforeAStatelessReader() {
    stateful = Set.of("sorted");
    run(spec(KEYED, SORTED, READER));

    assertAccepted(spec(KEYED, custom("reader", "inputs: {stages: [keyed]}")));
  }
}
