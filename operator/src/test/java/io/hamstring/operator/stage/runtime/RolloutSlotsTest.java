package io.hamstring.operator.stage.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.telemetry.PipelineKey;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RolloutSlotsTest {

  private static final Instant T0 = Instant.EPOCH;
  private static final PipelineKey PIPELINE = new PipelineKey("security", "dns");

  private final RolloutSlots slots = new RolloutSlots();

  @Test
  void onlyAFewStagesRollOutAtATime() {
    assertThat(grantedOf(6, T0)).isEqualTo(2);

    slots.release(PIPELINE.stage("0"));

    assertThat(slots.tryAcquire(PIPELINE.stage("5"), T0)).isTrue();
    assertThat(slots.tryAcquire(PIPELINE.stage("4"), T0)).isFalse();
  }

  @Test
  void largeInstallationHasMoreSlots() {
    slots.setStageCount(PIPELINE, 500);

    assertThat(grantedOf(500, T0)).isEqualTo(50);
  }

  @Test
  void stuckRolloutDoesNotHoldUpTheOthers() {
    grantedOf(2, T0);
    slots.occupy(PIPELINE.stage("0"), 0, false, T0.plusSeconds(80));
    slots.occupy(PIPELINE.stage("1"), 1, false, T0.plusSeconds(80));

    assertThat(slots.tryAcquire(PIPELINE.stage("2"), T0.plusSeconds(100))).isTrue();
    assertThat(slots.tryAcquire(PIPELINE.stage("3"), T0.plusSeconds(100))).isFalse();
  }

  @Test
  void slowlyStartingCanariesKeepTheirSlots() {
    grantedOf(2, T0);
    slots.occupy(PIPELINE.stage("0"), 0, true, T0.plusSeconds(80));
    slots.occupy(PIPELINE.stage("1"), 0, true, T0.plusSeconds(80));

    assertThat(slots.tryAcquire(PIPELINE.stage("2"), T0.plusSeconds(150))).isFalse();
  }

  private long grantedOf(int stages, Instant now) {
    return IntStream.range(0, stages)
        .filter(i -> slots.tryAcquire(PIPELINE.stage(String.valueOf(i)), now))
        .count();
  }
}
