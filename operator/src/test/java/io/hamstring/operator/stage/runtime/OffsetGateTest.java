package io.hamstring.operator.stage.runtime;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.operator.telemetry.KafkaContent;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A stopped stage that requests workers ten seconds after its last poll. */
class OffsetGateTest {

  private static final StageKey STAGE = new PipelineKey("shop", "orders").stage("count");

  private final TelemetryStore telemetry = new TelemetryStore();
  private final OffsetGate gate = new OffsetGate(telemetry);
  private final KafkaContent kafka = new KafkaContent("A").workerCommits(0, 400);

  private void poll(KafkaContent cluster, long second) {
    telemetry.record(STAGE, Duration.ofMinutes(10), cluster.polledAt(second).build());
  }

  private Optional<String> start(boolean isConfirmed) {
    return gate.waitOf(STAGE, isConfirmed, T0.plusSeconds(10));
  }

  @Test
  void resumedStageStartsAfterTheNextPoll() {
    poll(kafka, 0);
    gate.onStopped(STAGE, true);
    assertThat(start(false).orElseThrow()).contains("until the operator has read them");

    poll(kafka, 15);
    assertThat(start(false)).isEmpty();
  }

  @Test
  void confirmationSkipsTheCheckButNotAKnownLoss() {
    poll(kafka, 0);
    gate.onStopped(STAGE, true);
    assertThat(start(true)).isEmpty();

    poll(kafka.mirroredTo("B").withoutOffset(0), 15);
    assertThat(start(true).orElseThrow()).contains("another Kafka cluster");
  }

  @Test
  void workerThatWaitsInAClusterThatWasEmptyIsRestarted() {
    poll(kafka, 0);
    var empty = kafka.mirroredTo("B").withoutOffset(0).logEnds(0, 0);
    poll(empty, 1);
    poll(empty, 2);
    assertThat(start(true)).isEmpty();

    pollWithWaitingWorker(empty.logEnds(0, 7), 3);
    assertThat(start(true).orElseThrow()).contains("workers restart");

    poll(empty, 4);
    assertThat(start(false)).isEmpty();
  }

  @Test
  void workerThatWaitsInACopyIsNotRestarted() {
    poll(kafka, 0);
    pollWithWaitingWorker(kafka, 1);
    assertThat(start(true)).as("the operator still reaches the former cluster").isEmpty();

    var copy = kafka.mirroredTo("B").withoutOffset(0);
    pollWithWaitingWorker(copy, 2);
    pollWithWaitingWorker(copy, 3);
    poll(copy, 4);
    assertThat(start(false).orElseThrow()).contains("no worker starts");
  }

  private void pollWithWaitingWorker(KafkaContent cluster, long second) {
    var worker =
        Report.of("w-0", 1)
            .recovering(FailureKind.MISCONFIGURED, ProblemCode.CLUSTER_REPLACED, 0, "no offset");
    telemetry.record(
        STAGE, Duration.ofMinutes(10), cluster.polledAt(second).worker(worker.report()).build());
  }

  @Test
  void sleepingStageWakesAtOnce() {
    poll(kafka, 0);
    gate.onStopped(STAGE, false);

    assertThat(start(false)).isEmpty();
  }

  @Test
  void stageThatNeverHadOffsetsResumesAtOnce() {
    poll(new KafkaContent("A"), 0);
    gate.onStopped(STAGE, true);

    assertThat(start(false)).isEmpty();
  }
}
