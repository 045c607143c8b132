package io.hamstring.operator.stage.runtime;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.telemetry.KafkaContent;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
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
