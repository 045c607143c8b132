package io.hamstring.operator.rollout;

import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.resources.StageDeployment;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.telemetry.ReportedText;
import io.hamstring.operator.telemetry.WorkerPod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains why a rollout cannot continue: the change, the error and the way out. */
final class RolloutFailure {

  /** Pods that are ending may still count for a quota, and a cluster may add a node. */
  private static final Duration ROOM_TIMEOUT = Duration.ofSeconds(30);

  private RolloutFailure() {}

  /** Empty unless a rollout has failed. */
  static Optional<String> of(
      String stage, StageDeployment live, List<WorkerReport> reports, Instant now) {
    var change = live.change();
    var noRoom = live.noRoom();
    if (noRoom.isPresent() && !live.stopsFirst()) {
      // "kubectl rollout restart" leaves the hash of the template as it is.
      boolean hasAllPods = live.pods().stream().filter(WorkerPod::ready).count() >= live.replicas();
      return change
          .or(() -> Optional.of("the pod template").filter(any -> hasAllPods))
          .filter(any -> !now.isBefore(noRoom.get().since().plus(ROOM_TIMEOUT)))
          .map(
              what ->
                  "the change of %s needs room for one more pod: %s; the old workers continue; make room, or set the annotation %s to %s, which stops an old worker before the new one is tried"
                      .formatted(
                          what, noRoom.get().reason(), PipelineAnnotations.STOP_FIRST, stage));
    }
    var error =
        failedTrial(live, reports)
            .or(
                () ->
                    change.isEmpty() || noRoom.isPresent()
                        ? Optional.empty()
                        : live.startFailure());
    return error.map(
        reason ->
            change.isEmpty()
                ? "the last change has failed: %s; undo or correct the change".formatted(reason)
                : "the change of %s has failed: %s; the old workers continue; undo or correct the change"
                    .formatted(change.get(), reason));
  }

  private static Optional<String> failedTrial(StageDeployment live, List<WorkerReport> reports) {
    var newest =
        live.pods().stream()
            .filter(pod -> pod.template().equals(live.template()))
            .map(WorkerPod::name)
            .collect(Collectors.toSet());
    return reports.stream()
        .filter(report -> newest.contains(report.pod()))
        .flatMap(
            report ->
                report.diagnostics().problem(WorkerProblem.Kind.TRIAL_FAILED).stream()
                    .map(
                        problem ->
                            "the new worker %s %s"
                                .formatted(report.pod(), ReportedText.shortened(problem.detail()))))
        .findFirst();
  }
}
