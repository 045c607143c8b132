package io.hamstring.operator.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.TrialPolicy.Flag;
import io.hamstring.operator.stage.SimulatedPod.Behaviour;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the outcomes of trials against what really happened in a simulated stage. */
final class TrialInvariants {

  private final SimulatedStage stage;

  /** Workers that have failed their trial, and those that have run without a proven worker. */
  private final Set<SimulatedPod> failed = new HashSet<>();

  private final Set<SimulatedPod> unaccompanied = new HashSet<>();

  /** The versions of the spec since its final failure. An edit ends the series. */
  private final Set<String> versionsOfFailedSpec = new HashSet<>();

  private List<SimulatedPod> earlierPods = List.of();
  private String finallyFailed;
  private int faults;
  private int observedFaults;
  private boolean isFaultObserved;
  private boolean hasMissedABug;

  TrialInvariants(SimulatedStage stage) {
    this.stage = stage;
  }

  void startFault() {
    faults++;
    isFaultObserved = false;
  }

  boolean canGoodVersionFail() {
    return faults > 0 || stage.input.badRecords.keepArriving();
  }

  /** Whether a broken version has passed within the documented limits of a trial. */
  boolean hasMissedABug() {
    return hasMissedABug;
  }

  /** Must be called after each step. */
  void check() {
    if (stage.hasOperator) {
      noteObservedFault();
      checkFinalFailure();
    }
    // A pod can pass its trial in the step in which it is deleted.
    var pods = Stream.concat(earlierPods.stream(), stage.pods().stream()).distinct().toList();
    earlierPods = stage.pods();
    for (var pod : pods) {
      if (pod.isRunning() && Behaviour.of(pod.version()) == Behaviour.SOMETIMES_THROWING) {
        checkRetrial(pod, pod.worker().orElseThrow());
      }
    }
    assertThat(stage.pods())
        .as("workers of a finally failed spec that are ready without proof")
        .noneMatch(
            pod ->
                versionsOfFailedSpec.contains(pod.version())
                    && pod.isReady()
                    && pod.worker().orElseThrow().isOnTrial());
  }

  private void noteObservedFault() {
    if (!isFaultObserved
        && stage.hasReports
        && stage.workers().stream().anyMatch(SimulatedWorker::isRetrying)) {
      isFaultObserved = true;
      observedFaults++;
    }
  }

  /** A final failure hits only a broken version, and lasts until another version is wanted. */
  private void checkFinalFailure() {
    var plan = stage.plan;
    var wanted = plan.wantedVersion();
    var isFinal = plan.history().hasFinalFailureOf(wanted);
    if (isFinal || wanted.equals(finallyFailed)) {
      assertThat(Behaviour.of(wanted).works() && faults - observedFaults < 2)
          .as("a healthy version failed finally")
          .isFalse();
      assertThat(plan.history().state()).isEqualTo(VersionState.ROLLED_BACK);
    }
    finallyFailed = isFinal ? wanted : null;
    var isEdited = stage.hasPlannedEdit && !versionsOfFailedSpec.contains(stage.version);
    if (isEdited || plan.history().proven().equals(stage.version)) {
      versionsOfFailedSpec.clear();
    }
    if (isFinal && wanted.equals(stage.version) || !versionsOfFailedSpec.isEmpty()) {
      versionsOfFailedSpec.add(stage.version);
    }
  }

  /**
   * A version that fails on a record per minute can pass only if its failures look like the usual
   * ones, or do not occur: it has not failed yet, bad records keep arriving, no proven worker can
   * check them, or the traffic has paused.
   */
  private void checkRetrial(SimulatedPod pod, SimulatedWorker worker) {
    if (worker.hasWithdrawn()) {
      failed.add(pod);
    }
    if (stage.plan.forWorkers().policy().is(Flag.ALONE, pod.version()) || !hasProvenWorker()) {
      unaccompanied.add(pod);
    }
    if (!worker.isOnTrial()) {
      var mustFail =
          versionsOfFailedSpec.contains(pod.version())
              || failed.contains(pod) && !unaccompanied.contains(pod);
      var hasExcuse = stage.input.badRecords.keepArriving() || worker.hasIdledThroughRetrial();
      assertThat(mustFail && !hasExcuse)
          .as("a version that failed on a valid record has passed its retrial")
          .isFalse();
      hasMissedABug = true;
    }
  }

  private boolean hasProvenWorker() {
    return stage.pods().stream()
        .filter(pod -> pod.version().equals(stage.plan.history().proven()) && pod.isReady())
        .anyMatch(pod -> !pod.worker().orElseThrow().isOnTrial());
  }
}
