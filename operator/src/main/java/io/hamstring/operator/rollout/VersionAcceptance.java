package io.hamstring.operator.rollout;

import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.telemetry.WorkerPod;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides which version of a stage is known to work. Workers of any other version are on trial:
 * they give up no record, and no old worker ends before they have shown that they work.
 *
 * @param template hash of the template that the stage should have
 * @param pods those that run or are about to
 * @param reports the latest reports by pod
 */
record VersionAcceptance(String template, List<WorkerPod> pods, Map<String, WorkerReport> reports) {

  private static final int MAX_BLOCKED_RECORDS = 100;

  /**
   * The next state.
   *
   * @param isOldVersionBroken whether none of its workers has been ready for a long time
   */
  RolloutState after(RolloutState before, boolean isOldVersionBroken) {
    var accepted = before.accepted().isEmpty() ? runningTemplate() : before.accepted();
    if (accepted.equals(template) || isOldVersionBroken || isProven()) {
      return RolloutState.accepting(template);
    }
    // An old worker no longer reports a record when a new one has taken its partition.
    var blocked = new TreeSet<>(before.blocked());
    reportsOf(accepted)
        .flatMap(report -> report.partitions().stream())
        .flatMap(partition -> RolloutState.recordId(partition).stream())
        .limit(Math.max(0, MAX_BLOCKED_RECORDS - blocked.size()))
        .forEach(blocked::add);
    return new RolloutState(accepted, blocked);
  }

  /** Operators of earlier releases store no state. */
  private String runningTemplate() {
    return pods.stream()
        .max(Comparator.comparing(WorkerPod::ready))
        .map(WorkerPod::template)
        .filter(hash -> !hash.isEmpty())
        .orElse(template);
  }

  /** A new worker has committed records, or all old ones have ended while no record waited. */
  private boolean isProven() {
    return reportsOf(template).anyMatch(report -> report.counters().recordsIn() > 0)
        || pods.stream().allMatch(pod -> pod.template().equals(template))
            && pods.stream().anyMatch(WorkerPod::ready);
  }

  private Stream<WorkerReport> reportsOf(String hash) {
    return pods.stream()
        .filter(pod -> pod.template().equals(hash))
        .flatMap(pod -> Stream.ofNullable(reports.get(pod.name())));
  }
}
