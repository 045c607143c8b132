package io.hamstring.operator.symptom;

import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.WaitCause;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Symptoms of workers that wait for a lookup table. Each cause belongs to the condition that
 * reports the same fault for other topics.
 */
record LookupTableRules(StageEvidence evidence) {

  private static final Map<WaitCause, ProblemReason> REASONS =
      Map.of(
          WaitCause.TABLE_MISSING, ProblemReason.LOOKUP_TABLE_MISSING,
          WaitCause.TABLE_FORBIDDEN, ProblemReason.LOOKUP_TABLE_NOT_AUTHORIZED,
          WaitCause.TABLE_UNAVAILABLE, ProblemReason.LOOKUP_TABLE_UNAVAILABLE,
          WaitCause.TABLE_TOO_LARGE, ProblemReason.LOOKUP_TABLE_TOO_LARGE,
          WaitCause.TABLE_OPEN_TRANSACTION, ProblemReason.LOOKUP_TABLE_BLOCKED,
          WaitCause.TABLE_LOADING, ProblemReason.LOOKUP_TABLE_LOADING);

  /** The causes that fail a canary trial. For a canary, the failed rollout reports them. */
  private static final Set<WaitCause> FAIL_A_TRIAL =
      EnumSet.of(WaitCause.TABLE_MISSING, WaitCause.TABLE_FORBIDDEN, WaitCause.TABLE_TOO_LARGE);

  /** How long an additional worker can load its tables before that is a problem. */
  private static final Duration MAX_LOAD_TIME = Duration.ofMinutes(3);

  private record Waiting(WorkerReport worker, LookupReport.Wait reason) {}

  /** The condition that reports this wait for a table. */
  static SymptomType symptomOf(WaitCause cause) {
    return REASONS.get(cause).type();
  }

  /**
   * Replaces the result of a condition's other rules if workers wait for a table. A fault that
   * affects more than the table, such as an outage of Kafka, takes precedence.
   */
  ObservedCondition over(SymptomType type, ObservedCondition found) {
    boolean hasWiderFault =
        found.status() == ConditionStatus.TRUE
            && (SymptomCauses.keepsRecordsWaiting(type, found.reason())
                || !evidence.latest().cluster().isReachable());
    return hasWiderFault ? found : alertOf(type).orElse(found);
  }

  private Optional<ObservedCondition> alertOf(SymptomType type) {
    var waiting =
        waits()
            .filter(wait -> REASONS.containsKey(wait.reason.cause()))
            .filter(wait -> symptomOf(wait.reason.cause()) == type && isProblem(wait))
            .toList();
    if (waiting.isEmpty()) {
      return Optional.empty();
    }
    var first = waiting.get(0).reason;
    var pods = waiting.stream().map(wait -> wait.worker.pod()).distinct().toList();
    return Optional.of(
        evidence
            .alert(
                REASONS.get(first.cause()),
                pods.size(),
                "stage %s: %s reports: %s",
                StageEvidence.listed(pods),
                first.detail())
            .stoppingStage(workersAtWork().isEmpty()));
  }

  private boolean isProblem(Waiting waiting) {
    var cause = waiting.reason.cause();
    var since = waiting.reason.since();
    if (cause == WaitCause.TABLE_OPEN_TRANSACTION) {
      return evidence.hasLasted(since, evidence.thresholds().alerts().outputSilence());
    }
    if (cause == WaitCause.TABLE_LOADING) {
      return !waiting.worker.partitions().isEmpty()
          || workersAtWork().isEmpty()
          || evidence.hasLasted(since, MAX_LOAD_TIME);
    }
    return !FAIL_A_TRIAL.contains(cause)
        || !waiting.worker.diagnostics().awaitsProof()
        || workersAtWork().stream().allMatch(other -> other.diagnostics().awaitsProof());
  }

  /** The active workers that wait for no table. */
  private List<WorkerReport> workersAtWork() {
    return freshWorkers()
        .filter(worker -> waitsOf(worker).findAny().isEmpty())
        .map(WorkerObservation::report)
        .filter(report -> report.role() == WorkerRole.ACTIVE)
        .toList();
  }

  private Stream<Waiting> waits() {
    return freshWorkers().flatMap(LookupTableRules::waitsOf);
  }

  private static Stream<Waiting> waitsOf(WorkerObservation worker) {
    return Stream.ofNullable(worker.extensions().lookup())
        .flatMap(lookup -> lookup.tables().stream())
        .flatMap(table -> Stream.ofNullable(table.waiting()))
        .filter(wait -> wait.cause() != null)
        .map(wait -> new Waiting(worker.report(), wait));
  }

  private Stream<WorkerObservation> freshWorkers() {
    return evidence.latest().workers().stream()
        .filter(
            worker -> worker.hasFreshReport(evidence.now(), evidence.thresholds().maxReportAge()));
  }
}
