package io.hamstring.operator.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.telemetry.ChainReports;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.PersistedWindow;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StageLoadTest {

  private static final Duration SPAN = Duration.ofMinutes(5);
  private static final Duration OVER = Duration.ofSeconds(30);

  /**
   * Two partitions with 100 new records per second each. One worker processes {@code rate} of them.
   */
  private static StageObservations busy(long second, long rate) {
    var done = rate * second / 2;
    var end = 10_000 + 100 * second;
    return StageObservations.at(second)
        .member("w-0")
        .partition(0, done, end)
        .partition(1, done, end);
  }

  private static StageLoad load(int workers, StageObservation... looks) {
    var window = ObservationWindow.startingWith(SPAN, PersistedWindow.EMPTY, looks[0]);
    for (int i = 1; i < looks.length; i++) {
      window = window.plus(SPAN, looks[i]);
    }
    var last = looks[looks.length - 1].at();
    return StageLoad.of(window, workers, OVER, Duration.ofSeconds(30), last);
  }

  private static StageObservation with(StageObservations look) {
    return look.worker(Report.of("w-0", 1).report()).build();
  }

  @Test
  void arrivalRateAndWorkerRateComeFromOffsets() {
    var load = load(1, with(busy(0, 60)), with(busy(30, 60)), with(busy(60, 60)));

    assertThat(load.arrivalRate()).hasValue(200);
    assertThat(load.workerRate()).hasValue(60);
    assertThat(load.lag().value()).isEqualTo(20_000 + 60 * 140);
    assertThat(load.partitions()).isEqualTo(2);
    assertThat(load.unstableReason()).isEmpty();
  }

  @Test
  void rateIsUnknownWithoutBacklog() {
    var idle = StageObservations.at(0).partition(0, 1000, 1000);
    var later = StageObservations.at(30).partition(0, 4000, 4000);

    var load = load(1, with(idle), with(later));

    assertThat(load.arrivalRate()).hasValue(100);
    assertThat(load.workerRate()).isEmpty();
  }

  @Test
  void rateIsMeasuredAlthoughOneWorkerNeverStarts() {
    var load =
        load(
            2,
            busy(0, 60).unresponsiveWorker("w-1").build(),
            busy(15, 60).unresponsiveWorker("w-1").build(),
            busy(30, 60).unresponsiveWorker("w-1").build());

    assertThat(load.workerRate()).hasValue(60);
    assertThat(load.unstableReason()).contains("1 members for 2 workers");
  }

  @Test
  void ratesAreUnknownAfterTheFirstPoll() {
    assertThat(load(1, with(busy(0, 60))).arrivalRate()).isEmpty();
  }

  @Test
  void blockedPartitionsAreNoLoad() {
    var stageObservation =
        busy(0, 60)
            .worker(Report.of("w-0", 1).waiting(1, WaitReason.POISON_RECORD).report())
            .build();

    assertThat(load(1, stageObservation).lag().value()).isEqualTo(10_000);
  }

  @Test
  void pacedPartitionsAreNoLoadAndDoNotLowerTheKnownRate() {
    var load = pacedLoad(1);

    assertThat(load.lag().value()).isEqualTo(10_000 + 60 * 70);
    assertThat(load.work().hasBacklog()).isTrue();
    assertThat(load.work().drainsUnevenly()).isTrue();
    assertThat(pacedLoad(0, 1).lag().value()).isZero();
    assertThat(pacedLoad(0, 1).work().hasBacklog()).isFalse();
  }

  @Test
  void backlogOfASortedChainIsLoadWhileNothingIsPaced() {
    assertThat(pacedLoad())
        .isEqualTo(load(1, with(busy(0, 60)), with(busy(30, 60)), with(busy(60, 60))));
  }

  private static StageLoad pacedLoad(Integer... paced) {
    var report = ChainReports.paced(Report.of("w-0", 1), paced);
    return load(1, with(busy(0, 60)), with(busy(30, 60)), busy(60, 60).worker(report).build());
  }

  @Test
  void lagThatIsPartlyUnknownIsUnknown() {
    var load = load(1, with(StageObservations.at(0).partition(0, 1, 9).unknown(1)));

    assertThat(load.lag().unknownReason()).contains("in-1");
  }

  @Test
  void rateIsNotMeasuredWhileWorkersAreMissingOrRecovering() {
    var recovering =
        busy(60, 60)
            .worker(Report.of("w-0", 1).recovering(FailureKind.TRANSPORT_LOST, 55).report())
            .build();

    assertThat(load(2, with(busy(0, 60))).unstableReason()).contains("1 members for 2 workers");
    assertThat(load(1, with(busy(0, 60)), with(busy(30, 60)), recovering))
        .matches(load -> load.unstableReason().contains("w-0 is recovering from TRANSPORT_LOST"))
        .matches(load -> load.workerRate().isEmpty());
    assertThat(load(1, busy(0, 60).unresponsiveWorker("w-0").build()).unstableReason())
        .contains("has not sent a report");
  }
}
