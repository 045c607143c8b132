package io.hamstring.operator.rollout;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.PersistedWindow;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RolloutGateTest {

  private static final Set<String> NEW = Set.of("new");
  private static final Set<String> OLD = Set.of("old");

  private static String waitsFor(
      StageObservations stageObservations, Set<String> newest, Set<String> older) {
    var window =
        ObservationWindow.startingWith(
            Duration.ofMinutes(1), PersistedWindow.EMPTY, stageObservations.build());
    return RolloutGate.haltReason("dns", window, newest, older, Duration.ofSeconds(30), T0);
  }

  private static StageObservations lagging() {
    return StageObservations.at(0).partition(0, 5, 9).partition(1, 9, 9);
  }

  private static Report fresh() {
    return Report.of("new", 1).idle();
  }

  @Test
  void rolloutWaitsForAWorkerThatHasNotCommittedItsRecords() {
    var stageObservations = lagging().worker(fresh().owning(0).report());

    assertThat(waitsFor(stageObservations, NEW, OLD))
        .isEqualTo(
            "the new worker new has committed no records although records wait in in-0;"
                + " kubectl logs -n dns new shows more");
  }

  @Test
  void rolloutContinuesIfTheNewWorkerCommitsOrHasNothingToCommit() {
    assertThat(waitsFor(lagging().worker(Report.of("new", 1).owning(0).report()), NEW, OLD))
        .isEmpty();
    assertThat(waitsFor(lagging().worker(fresh().owning(1).report()), NEW, OLD)).isEmpty();
    assertThat(waitsFor(lagging().worker(fresh().report()), NEW, OLD)).isEmpty();
  }

  @Test
  void rolloutWaitsForAWorkerOutsideTheGroupOrWithoutReport() {
    assertThat(waitsFor(lagging().worker(fresh().outsideTheGroup().report()), NEW, OLD))
        .isEqualTo("the new worker new is not in the group; kubectl logs -n dns new shows more");
    assertThat(waitsFor(lagging().readyWorkerWithoutReport("new"), NEW, OLD))
        .isEqualTo(
            "the new worker new has not sent a report yet; kubectl logs -n dns new shows more");
  }

  @Test
  void podsWithOldTemplatesDoNotHaltTheRollout() {
    var broken = lagging().worker(fresh().owning(0).report());

    assertThat(waitsFor(broken, Set.of(), Set.of("new", "old"))).isEmpty();
    assertThat(waitsFor(broken, Set.of("newer"), Set.of("new"))).isEmpty();
  }

  @Test
  void unreadyPodsDoNotHaltTheRollout() {
    assertThat(waitsFor(lagging().unresponsiveWorker("new"), NEW, OLD)).isEmpty();
  }

  @Test
  void rolloutIsNotHaltedWithoutOldPodsOrWithoutKafka() {
    var broken = lagging().worker(fresh().owning(0).report());

    assertThat(waitsFor(broken, NEW, Set.of())).isEmpty();
    assertThat(waitsFor(broken.unreachable(), NEW, OLD)).isEmpty();
  }
}
