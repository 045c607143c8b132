package io.hamstring.operator.rollout;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/**
 * Decides whether a rollout may replace the next pod. Each new worker that is ready must first be a
 * standby worker, or be in the group and have committed records if its partitions have any. Pods
 * with an old template do not count, so a corrected spec is never blocked by the pods it replaces.
 */
public final class RolloutGate {

  private RolloutGate() {}

  /**
   * Why the rollout has to wait; empty if it may continue.
   *
   * @param newest pods with the current template
   * @param older pods that are not replaced yet
   * @param fresh maximum age of a worker's report
   */
  public static String haltReason(
      String namespace,
      ObservationWindow window,
      Set<String> newest,
      Set<String> older,
      Duration fresh,
      Instant now) {
    var stageObservation = window.latest();
    // Without Kafka the operator cannot see whether a worker commits, so readiness alone decides.
    if (older.isEmpty() || !stageObservation.cluster().isReachable()) {
      return "";
    }
    for (var worker : stageObservation.workers()) {
      if (worker.ready() && newest.contains(worker.pod())) {
        var reason = haltReason(stageObservation, worker, fresh, now);
        if (!reason.isEmpty()) {
          return "the new worker %s %s; kubectl logs -n %s %s shows more"
              .formatted(worker.pod(), reason, namespace, worker.pod());
        }
      }
    }
    return "";
  }

  private static String haltReason(
      StageObservation stageObservation, WorkerObservation worker, Duration fresh, Instant now) {
    if (!worker.hasFreshReport(now, fresh)) {
      return "has not sent a report yet";
    }
    var report = worker.report();
    if (report.role() == WorkerRole.STANDBY && report.ready()) {
      return "";
    }
    if (report.state() != WorkerReport.WorkerState.RUNNING || report.memberId() == null) {
      return "is not in the group";
    }
    // A commit alone does not count: a worker commits the start position of a partition before it
    // processes the first record.
    if (report.counters().recordsIn() > 0) {
      return "";
    }
    return report.partitions().stream()
        .map(Partition::of)
        .filter(owned -> stageObservation.lagOf(owned).toOptional().orElse(0) > 0)
        .findFirst()
        .map(owned -> "has committed no records although records wait in " + owned)
        .orElse("");
  }
}
