package io.hamstring.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.api.v1alpha1.PipelineCondition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimelineTest {

  @ParameterizedTest
  @CsvSource({
    "kill_broker, KafkaUnreachable=True (WorkersDisconnected), 150, true",
    "kill_broker, KafkaUnreachable=True (WorkersDisconnected), 161, false",
    "kill_broker, Healthy=Unknown (NotObservedYet), 110, false",
    "kill_broker, InputWithoutOutput=True (NothingCommitted), 150, false",
    "kill_worker, KafkaUnreachable=True (WorkersDisconnected), 150, false",
    "kill_worker, PartitionStalled=True (PartitionNotProcessed), 150, true",
    "cut_node, RepeatedMembershipLoss=True (MembershipLost), 0, false",
    "suspend, Healthy=True (Suspended), 100, true"
  })
  void aStallOfOverAMinuteNeedsItsCauseWithinThatMinute(
      String fault, String condition, double from, boolean isReported) {
    var stalls = List.of(new Span("stall", 100, 170, ""), new Span("stall", 200, 259, ""));

    var timeline =
        new Timeline(
            List.of(new Span(fault, 99, 100, "")),
            stalls,
            List.of(new Span(condition, from, 180, "")));

    assertThat(timeline.unreportedStalls())
        .isEqualTo(isReported ? List.of() : stalls.subList(0, 1));
  }

  @Test
  void theDrillJudgesTheRestartAndMeasuresTheCuts() {
    var faults =
        BrokerDrill.schedule(3).stream()
            .map(entry -> new Span(entry.fault().id(), entry.at(), entry.at() + 1, ""))
            .toList();
    var conditions =
        List.of(
            new Span("InputWithoutOutput=True (NothingCommitted)", 70, 80, ""),
            new Span("RepeatedMembershipLoss=True (MembershipLost)", 330, 400, ""));
    var timeline = new Timeline(faults, List.of(), conditions);

    assertThat(BrokerDrill.alertsOfTheRestart(timeline))
        .singleElement()
        .asString()
        .contains("InputWithoutOutput");
    assertThat(BrokerDrill.summary(timeline, fault -> fault.from() / 10))
        .endsWith("3 runs: 22.0 / 32.0");
  }

  @Test
  void showsOnlyConditionsThatAHealthyPipelineDoesNotHave() {
    var conditions =
        List.of(
            condition("Ready", "Unknown", "NotPolled"),
            condition("Stalled", "True", "RolloutFailed"),
            condition("Healthy", "True", "Suspended"),
            condition("SpecValid", "False", "SpecInvalid"),
            condition("GhostMember", "False", "NoGhostMember"),
            condition("DataLoss", "Unknown", "NotPolled"));

    assertThat(Timeline.unusual(conditions))
        .containsOnlyKeys(
            "Healthy=True (Suspended)",
            "SpecValid=False (SpecInvalid)",
            "Stalled=True (RolloutFailed)",
            "Ready=Unknown (NotPolled)");
  }

  @Test
  void aSpanLastsFromItsFirstSampleToTheFirstWithoutIt() {
    var recorder = new SpanRecorder();

    recorder.sample(1, Map.of("a", "first"));
    recorder.sample(2, Map.of("a", "second", "b", "other"));
    recorder.sample(5, Map.of("b", "other"));
    recorder.sample(6, Map.of("a", "again", "b", "other"));

    assertThat(recorder.all())
        .containsExactly(
            new Span("a", 1, 5, "first"),
            new Span("b", 2, 6, "other"),
            new Span("a", 6, 6, "again"));
  }

  @Test
  void thePictureKeepsMessagesAsText() {
    var condition = new Span("Healthy=False (PoisonRecords)", 30, 60, "<script> & more");

    var picture = TimelinePicture.of(new Timeline(List.of(), List.of(), List.of(condition)), 120);

    assertThat(picture).contains("&lt;script&gt; &amp; more", "2 min").doesNotContain("<script>");
  }

  private static PipelineCondition condition(String type, String status, String reason) {
    var condition = new PipelineCondition();
    condition.type = type;
    condition.status = status;
    condition.reason = reason;
    condition.message = "a message";
    return condition;
  }
}
