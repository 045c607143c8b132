package io.hamstring.e2e.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

/** Two workers that share four partitions. */
class TakeoverMeterTest {

  private final TakeoverMeter meter = new TakeoverMeter(2, 4);

  @Test
  void steadyWhenEachWorkerHasHadItsShareForSeconds() {
    outputs(10, "a", "a", "b", "b");
    assertThat(meter.isSteady(10.5)).isFalse();

    outputs(13, "a", "a", "b", "b");

    assertThat(meter.isSteady(13.5)).isTrue();
    assertThat(meter.workers()).containsExactly("a", "b");
    assertThat(meter.isSteady(15)).as("without recent outputs").isFalse();
  }

  @Test
  void notSteadyWithUnevenSharesOrAfterARebalance() {
    outputs(10, "a", "a", "a", "b");
    outputs(14, "a", "a", "a", "b");
    assertThat(meter.isSteady(14.1)).isFalse();

    outputs(15, "a", "a", "b", "b");
    assertThat(meter.isSteady(15.1)).isFalse();
  }

  @Test
  void takeoverEndsWithTheFirstOutputOfAnotherWorkerForEachPartition() {
    outputs(10, "a", "a", "b", "b");
    meter.markFault("a", 10.5);

    outputs(10.6, "a", "a", "b", "b");
    outputs(12, "b", "a", "b", "b");
    assertThat(meter.takeover()).isNull();
    assertThat(meter.isTakenOver()).isFalse();
    outputs(13, "b", "b", "b", "b");
    outputs(14, "b", "b", "b", "b");

    assertThat(meter.takeover()).isEqualTo(2.5);
    assertThat(meter.interruption(14)).isCloseTo(1.4, within(0.001));
  }

  @Test
  void partitionsOfOtherWorkersWithoutOutputAreInterrupted() {
    outputs(10, "a", "a", "b", "b");
    meter.markFault("a", 10.5);

    assertThat(meter.interruption(40)).isEqualTo(30);
  }

  @Test
  void theReturnOfTheDisturbedWorkerIsMeasuredSeparately() {
    outputs(10, "a", "a", "b", "b");
    meter.markFault("a", 10.5);
    outputs(13, "b", "b", "b", "b");
    outputs(14, "b", "b", "b", "b");
    meter.markReturn(14.5);

    outputs(14.7, "b", "b", "b", "b");
    outputs(16.7, "a", "b", "b", "b");

    assertThat(meter.interruptionByReturn(16.7)).isCloseTo(2, within(0.001));
    assertThat(meter.interruption(16.7)).isCloseTo(3, within(0.001));
  }

  @Test
  void theDisturbedWorkerMayTakeOverItsOwnPartitionsAfterItsReturn() {
    outputs(10, "a", "a", "b", "b");
    meter.markFault("a", 10.5);
    outputs(11, "a", "b", "b", "b");
    meter.markReturn(12);

    outputs(13, "a", "b", "b", "b");

    assertThat(meter.takeover()).isEqualTo(2.5);
  }

  private void outputs(double second, String... workers) {
    for (int partition = 0; partition < workers.length; partition++) {
      meter.add(partition, workers[partition], second);
    }
  }
}
