package io.hamstring.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

/** The input and output topics of {@link StageTestDriver}. */
class DriverTopicsTest {

  private static final String TO_SINK = "pipeline-custom_to_custom-sink";
  private static final RecordProcessor ROUTER =
      (record, output) -> output.sendText(record.text(), null, "routed");
  private static final StatefulRecordProcessor APPEND =
      (record, store, output) -> {
        var before = store.getText("all");
        var all = (before == null ? "" : before) + record.text();
        store.putText("all", all, Duration.ofHours(1));
        output.send(null, record.id() + " " + all);
      };

  @Test
  void anOutputForAStageHasTheTopicOfThatStage() throws Exception {
    assertThat(withTopics(ROUTER, TO_SINK, "late").process("sink", "late", TO_SINK).outputs())
        .extracting(OutputRecord::topic)
        .containsExactly(TO_SINK, "late", TO_SINK);
  }

  @Test
  void aMisspelledDestinationFailsTheTest() {
    assertThatThrownBy(() -> withTopics(ROUTER, "sink", "late").process("sink", "snik"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("'snik'", "[sink, late]");
  }

  @Test
  void anExistingTopicNeedNotBeAnOutputAndWinsOverAStage() throws Exception {
    var driver = withTopics(ROUTER, TO_SINK).withExistingTopics("other", "sink");

    assertThat(driver.process("other", "sink").outputs())
        .extracting(OutputRecord::topic)
        .containsExactly("other", "sink");
  }

  @Test
  void aTestWithoutAContextMayUseAnyTopic() throws Exception {
    assertThat(StageTestDriver.of(ROUTER).process("any").outputs())
        .extracting(OutputRecord::topic)
        .containsExactly("any");
  }

  @ParameterizedTest
  @NullAndEmptySource
  @ValueSource(strings = {"not a name", ".", "..", "größe"})
  void anInvalidNameFailsEveryTest(String name) {
    assertThatThrownBy(() -> StageTestDriver.of(ROUTER).process(name))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("not a valid name");
  }

  @Test
  void anOutputMustFitIntoAKafkaRecord() throws Exception {
    RecordProcessor large = (record, output) -> output.send(null, new byte[2_000_000]);

    assertThatThrownBy(() -> withTopics(large, "out").process("a"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("2000000 bytes", "withOutputLimit");
    assertThat(withTopics(large, "out").withOutputLimit(3_000_000).process("a").outputs())
        .hasSize(1);
    assertThat(StageTestDriver.of(large).process("a").outputs()).hasSize(1);
  }

  @Test
  void eachInputHasItsOwnOffsetsAndState() throws Exception {
    var driver = StageTestDriver.withState(APPEND).withStatePerInput();
    driver.input("payments").process("a");
    driver.input("payments").restart();

    assertThat(text(driver.input("refunds").process("b"))).isEqualTo("refunds-0-0 b");
    assertThat(text(driver.input("payments", 1).process("c"))).isEqualTo("payments-1-0 c");
    assertThat(text(driver.input("payments").process("d"))).isEqualTo("payments-0-1 ad");
    assertThat(driver.store().size()).isZero();
  }

  @Test
  void aSecondInputOfAStatefulStageFailsTheTest() throws Exception {
    var driver = StageTestDriver.withState(APPEND);
    driver.input("payments").process("a");
    driver.input("payments", 1).process("b");
    var dead = driver.input("dead");
    dead.process(List.of(dead.replayedRecord("payments", null, "c")));

    assertThatThrownBy(() -> driver.input("refunds").process("d"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("payments, refunds", "type repartition", "withStatePerInput()");
  }

  @Test
  void allInputsShareTheClock() throws Exception {
    var driver = StageTestDriver.withState(APPEND);
    driver.input("payments").process("a");

    driver.advanceClock(Duration.ofHours(2));

    assertThat(text(driver.input("payments").process("b"))).isEqualTo("payments-0-1 b");
  }

  @Test
  void aBatchHasRecordsOfOneInput() {
    var driver = StageTestDriver.withState(APPEND);
    var refund = driver.input("refunds").record("key", "a");

    assertThatThrownBy(() -> driver.process(List.of(refund)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("belongs to refunds-0");
  }

  private static StageTestDriver<Void> withTopics(RecordProcessor processor, String... topics) {
    return StageTestDriver.inContext(
        StageProcessor.of(processor), new StageContext("test", List.of(topics), Map.of()));
  }

  private static String text(Result<?> result) {
    return result.outputs().get(0).text();
  }
}
