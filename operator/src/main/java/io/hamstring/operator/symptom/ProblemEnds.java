package io.hamstring.operator.symptom;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.telemetry.Partition;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a problem active until there is evidence that it has ended. A problem can persist although
 * its rule no longer detects it, because a second fault or a restart can hide it.
 */
record ProblemEnds(StageEvidence evidence) {

  /** The condition to report, given what the rule of this type has found in the latest poll. */
  ObservedCondition decide(SymptomType type, ObservedCondition found) {
    var active = evidence.active().get(type);
    if (active == null) {
      return found;
    }
    boolean isBlock = active.reason().equals(ProblemReason.PARTITION_BLOCKED.id());
    var waiting =
        active.records().stream()
            .filter(record -> !isReportedAgain(record) && !isRewound(record))
            .filter(record -> !hasPassed(record) || isBlock && isStuckAfter(record))
            .toList();
    if (found.status() == ConditionStatus.TRUE
        && !found.reason().equals(ProblemReason.RECORDS_SKIPPED.id())) {
      return found.reason().equals(active.reason())
          ? found.waitingAt(Stream.concat(waiting.stream(), found.records().stream()).toList())
          : found;
    }
    if (isBlock && !waiting.isEmpty() && active.records().stream().anyMatch(this::hasPassed)) {
      // The earlier message may advise skipping a record that has passed.
      return RecordRules.stillBlocked(evidence, waiting);
    }
    if (!active.records().isEmpty()) {
      return waiting.isEmpty() ? found.withEndedReasons(active.reason()) : active;
    }
    return hasEndEvidence(type, active) ? found : active;
  }

  private boolean hasEndEvidence(SymptomType type, ObservedCondition active) {
    return switch (ProblemReason.endOf(type, active.reason())) {
      case RULE -> true;
      case AT_WORK -> workersAreAtWork();
      case WRITES_SUCCEED ->
          evidence.freshReports().stream().allMatch(report -> WriteFailures.of(report).isEmpty());
      case LASTING_PROGRESS -> !evidence.allKeepRestarting() || hasCaughtUp();
      case KAFKA_REACHED -> evidence.latest().cluster().isReachable();
      case LAG_KNOWN -> evidence.latest().lag().isComplete();
      case MEMBERS_KNOWN -> hasWatchedKafka(active) || knowsAllMembers();
      case TRANSACTIONS_KNOWN -> hasWatchedKafka(active) && knowsAgeOfAllTransactions();
    };
  }

  private boolean hasCaughtUp() {
    return evidence.window().backlog().hasCaughtUp(evidence.thresholds().alerts().outputSilence());
  }

  /**
   * Whether the stage's workers can process records. A worker can if it is a group member and is
   * not failing. The result is true if this holds for all active workers, or for a set of workers
   * that owns all partitions.
   */
  private boolean workersAreAtWork() {
    var all =
        evidence.freshReports().stream()
            .filter(report -> report.role() == WorkerRole.ACTIVE)
            .toList();
    var atWork = all.stream().filter(ProblemEnds::isAtWork).toList();
    var owned =
        atWork.stream()
            .flatMap(report -> report.partitions().stream())
            .map(Partition::of)
            .collect(Collectors.toSet());
    var inputs = evidence.latest().partitions().keySet();
    return !atWork.isEmpty()
        && (atWork.size() == all.size() || !inputs.isEmpty() && owned.containsAll(inputs));
  }

  private static boolean isAtWork(WorkerReport report) {
    return report.recovery() == null
        && report.memberId() != null
        && WriteFailures.of(report).isEmpty();
  }

  /**
   * Whether the operator has observed the consumer group for long enough to detect the {@code
   * active} problem again. This takes time, because the rules report a member or transaction only
   * after they have seen it for a while.
   */
  private boolean hasWatchedKafka(ObservedCondition active) {
    var thresholds = evidence.thresholds();
    var time =
        Collections.min(
            List.of(thresholds.partitionStall(), thresholds.longestWindow().dividedBy(2)));
    var known =
        evidence.window().samples().stream()
            .dropWhile(sample -> !sample.members().isKnown())
            .toList();
    return !known.isEmpty()
        && (!active.restored() || evidence.hasLasted(known.getFirst().at(), time))
        && known.stream()
            .allMatch(
                sample -> sample.members().isKnown() || evidence.hasLasted(sample.at(), time));
  }

  private boolean knowsAgeOfAllTransactions() {
    return evidence.latest().transactions().blockedPartitions().stream()
        .allMatch(blocked -> blocked.blockedSince().isBefore(blocked.since()));
  }

  private boolean knowsAllMembers() {
    var workers = evidence.freshReports().stream().map(WorkerReport::instanceId).toList();
    return evidence.latest().group().members().stream()
        .allMatch(member -> workers.contains(member.instanceId()));
  }

  private boolean isRewound(WaitingRecord record) {
    return committedOffsetIn(record).filter(offset -> offset < record.committed()).isPresent();
  }

  /**
   * Whether later records wait without progress although this one has passed. A skip moves the
   * offset without any processing, and a worker retries the next failing record for minutes before
   * it reports another block.
   */
  private boolean isStuckAfter(WaitingRecord record) {
    var partition = record.topicPartition();
    if (evidence.latest().lagOf(partition).toOptional().orElse(0) == 0) {
      return false;
    }
    var owners =
        evidence.freshReports().stream()
            .filter(report -> report.partitions().stream().anyMatch(record::isIn))
            .toList();
    boolean isRetrying =
        owners.stream()
            .anyMatch(
                report -> ReportedProblem.find(report, ProblemCode.NO_RECORD_SUCCEEDS).isPresent());
    var stalledSince = evidence.window().stalledSince().get(partition);
    // Without members, only a request can have moved the offset.
    boolean isAdvancing =
        evidence.latest().at().equals(stalledSince)
            && !evidence.latest().group().members().isEmpty();
    return owners.isEmpty() && !isAdvancing
        || committedOffsetIn(record).equals(Optional.of(record.offset() + 1))
        || isRetrying && stalledSince != null && stalledSince.isBefore(evidence.latest().at());
  }

  private Optional<Long> committedOffsetIn(WaitingRecord record) {
    return Optional.ofNullable(evidence.latest().partitions().get(record.topicPartition()))
        .map(offsets -> offsets.committed().toOptional().orElse(-1))
        .filter(offset -> offset >= 0);
  }

  /**
   * Whether a worker reports a blocking record in this partition again, in which case the rules
   * detect the current cause.
   */
  private boolean isReportedAgain(WaitingRecord record) {
    return Stream.of(SymptomType.POISON_RECORDS, SymptomType.DEAD_LETTER_UNAVAILABLE)
        .flatMap(type -> evidence.partitionsWaitingFor(type).stream())
        .map(ReportedProblem::partition)
        .anyMatch(record::isIn);
  }

  /**
   * Whether the stage has committed past the record, or the log or the stage's inputs no longer
   * contain it.
   */
  private boolean hasPassed(WaitingRecord record) {
    if (evidence
        .ownedPartitions()
        .anyMatch(partition -> record.isIn(partition) && partition.committed() > record.offset())) {
      return true;
    }
    var latest = evidence.latest();
    var offsets = latest.partitions().get(record.topicPartition());
    if (offsets == null) {
      return !latest.partitions().isEmpty() && !latest.topicProblems().containsKey(record.topic());
    }
    return offsets.position(OffsetReset.EARLIEST).toOptional().orElse(-1) > record.offset()
        || offsets.logEnd().toOptional().orElse(Long.MAX_VALUE) <= record.offset();
  }
}
