package io.hamstring.e2e.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.api.v1alpha1.PipelineCondition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimelineTest {

  @Test
  void aStallOfOverAMinuteNeedsAReportInHealthy() {
    var reported = new Span("stall", 0, 70, "");
    var brief = new Span("stall", 100, 159, "");
    var unreported = new Span("stall", 200, 261, "");
    var conditions =
        List.of(
            new Span("Healthy=False (PartitionStalled)", 50, 80, ""),
            new Span("Progressing=True (RolloutInProgress)", 190, 270, ""),
            new Span("Healthy=False (WorkersNotReady)", 262, 270, ""));

    var timeline = new Timeline(List.of(), List.of(reported, brief, unreported), conditions);

    assertThat(timeline.unreportedStalls()).containsExactly(unreported);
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
