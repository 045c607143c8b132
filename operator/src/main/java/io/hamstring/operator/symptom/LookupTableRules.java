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
 * Detects workers that are waiting for a lookup table. Each cause is reported in the condition that
 * covers the same fault for other topics. For example, a missing table topic is reported in {@code
 * TopicMissing}.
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

  /**
   * The causes that fail a canary trial. If only a canary is affected, they are reported as a
   * failed rollout instead of by these rules.
   */
  private static final Set<WaitCause> FAIL_A_TRIAL =
      EnumSet.of(WaitCause.TABLE_MISSING, WaitCause.TABLE_FORBIDDEN, WaitCause.TABLE_TOO_LARGE);

  /**
   * How long a worker without partitions can load its tables, while other workers are processing
   * records, before a problem is reported.
   */
  private static final Duration MAX_LOAD_TIME = Duration.ofMinutes(3);

  private record Waiting(WorkerReport worker, LookupReport.Wait reason) {}

  /** The condition that is raised if a worker waits for a lookup table because of {@code cause}. */
  static SymptomType symptomOf(WaitCause cause) {
    return REASONS.get(cause).type();
  }

  /**
   * Chooses between the lookup table alert for the {@code type} condition and {@code found}, the
   * result of that condition's other rules. The table alert wins if there is one, unless {@code
   * found} reports a wider fault, such as a Kafka outage.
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
