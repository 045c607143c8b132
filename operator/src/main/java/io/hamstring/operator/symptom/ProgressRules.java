package io.hamstring.operator.symptom;

import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.StageTransactions.BlockedPartition;
import io.hamstring.operator.telemetry.StageTransactions.OpenTransaction;
import io.hamstring.operator.telemetry.TimeReports;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Symptoms of records that wait although workers should process them. */
final class ProgressRules {

  private static final Duration MAX_START_TIME = Duration.ofMinutes(5);

  private ProgressRules() {}

  /**
   * Records are waiting, and nothing was committed for {@code alerts.outputSilence}. A running
   * batch may take {@code timeouts.maxPollInterval}, and workers that start may take some minutes.
   * Neither ends the symptom.
   */
  static ObservedCondition inputWithoutOutput(StageEvidence evidence) {
    var latest = evidence.latest();
    var lag = latest.lag();
    if (!lag.total().isKnown()) {
      return evidence.unknownLag();
    }
    var silence =
        evidence
            .window()
            .noCommitSince()
            .filter(since -> lag.total().value() > 0 || !evidence.window().stalledSince().isEmpty())
            .map(since -> Duration.between(since, evidence.now()))
            .orElse(Duration.ZERO);
    if (silence.compareTo(maxSilence(evidence, evidence.isProcessing())) >= 0
        && !evidence.trial().explainsLag()) {
      return silenceAlert(evidence, silence).stoppingStage(true);
    }
    var healthy = neverWritten(evidence).orElseGet(SymptomType.INPUT_WITHOUT_OUTPUT::healthy);
    if (silence.compareTo(evidence.thresholds().alerts().outputSilence()) >= 0) {
      healthy =
          evidence.hasStartedWorker()
              ? healthy.keepingEarlier()
              : evidence.unknownWithoutWorkers().since(evidence.now().minus(silence));
    }
    return evidence.unknownIfLagIncomplete().orElse(healthy);
  }

  private static ObservedCondition silenceAlert(StageEvidence evidence, Duration silence) {
    var latest = evidence.latest();
    var lag = latest.lag().total();
    var stalled = evidence.window().stalledSince();
    var worst =
        latest.partitions().keySet().stream()
            .max(
                Comparator.<Partition, Boolean>comparing(stalled::containsKey)
                    .thenComparing(one -> latest.lagOf(one).toOptional().orElse(-1)))
            .orElseThrow();
    var effect =
        lag.value() == 0
            ? "has committed nothing for %s while %s of %s are due"
                .formatted(
                    StageEvidence.text(silence),
                    TimeReports.in(latest).hasTimers() ? "timers" : "buffered records",
                    worst)
            : "has committed nothing for %s while %s records are waiting, %s of them in %s"
                .formatted(StageEvidence.text(silence), lag, latest.lagOf(worst), worst);
    return SilenceCauses.outage(evidence)
        .map(
            outage ->
                evidence.alert(
                    ProblemReason.NOTHING_COMMITTED,
                    lag.value(),
                    "stage %s: %s reports: %s. As a result, the stage %s; see the %s"
                        + " condition",
                    outage.pod(),
                    outage.text(),
                    effect,
                    SilenceCauses.symptomOf(evidence, outage).orElseThrow().id()))
        .orElseGet(
            () ->
                evidence.alert(
                    ProblemReason.NOTHING_COMMITTED,
                    lag.value(),
                    "stage %s %s. %s",
                    effect,
                    SilenceCauses.describe(evidence)));
  }

  /** An input that is misspelled has no other symptom than that it stays empty. */
  private static Optional<ObservedCondition> neverWritten(StageEvidence evidence) {
    var latest = evidence.latest();
    var empty = new TreeSet<String>();
    var written = new HashSet<>(latest.retention().inputsFromStages());
    latest
        .partitions()
        .forEach(
            (partition, offsets) ->
                (offsets.logEnd().equals(MaybeUnknownLong.of(0)) ? empty : written)
                    .add(partition.topic()));
    empty.removeIf(topic -> written.contains(topic) || MonitoringTopics.tableOf(topic).isPresent());
    return empty.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ObservedCondition.of(
                ConditionStatus.FALSE,
                SymptomEvaluator.INPUT_NEVER_WRITTEN,
                ("no records have ever been written to %s, which stage %s reads; if you expect"
                        + " records, check its inputs.topics")
                    .formatted(StageEvidence.listed(empty), evidence.stage().name())));
  }

  static Duration maxSilence(StageEvidence evidence, boolean isProcessing) {
    var thresholds = evidence.thresholds();
    var allowed = thresholds.alerts().outputSilence();
    if (SilenceCauses.dyingWorker(evidence).isPresent()) {
      return allowed;
    }
    if (!evidence.hasStartedWorker() || allHaveJustStarted(evidence)) {
      allowed = Collections.max(List.of(allowed, MAX_START_TIME));
    }
    return isProcessing && SilenceCauses.failureWithoutCommit(evidence).isEmpty()
        ? Collections.max(List.of(allowed, thresholds.maxPollInterval()))
        : allowed;
  }

  /** A pod that has waited minutes for its node still needs some seconds for its first commit. */
  private static boolean allHaveJustStarted(StageEvidence evidence) {
    var time = evidence.thresholds().alerts().outputSilence();
    return SilenceCauses.failureWithoutCommit(evidence).isEmpty()
        && evidence.latest().workers().stream()
            .filter(WorkerObservation::hasStarted)
            .allMatch(
                worker ->
                    worker.restarts() == 0
                        && worker.report() != null
                        && !evidence.hasLasted(worker.report().startedAt(), time));
  }

  static ObservedCondition partitionStalled(StageEvidence evidence) {
    if (!evidence.latest().lag().total().isKnown()) {
      return evidence.unknownLag();
    }
    var waiting = new TreeMap<>(evidence.window().stalledSince());
    var waits = evidence.waits();
    waiting
        .keySet()
        .removeIf(
            one ->
                waits.containsKey(one)
                    && evidence.symptomOf(waits.get(one)) != SymptomType.PARTITION_STALLED);
    var limit = evidence.thresholds().partitionStall();
    var stalled =
        waiting.entrySet().stream()
            .filter(
                partition ->
                    evidence.hasLasted(
                        partition.getValue(),
                        isAbandoned(evidence, partition.getKey())
                            ? evidence.thresholds().alerts().outputSilence()
                            : limit))
            .toList();
    // If no partition continues, InputWithoutOutput reports it.
    var hasOthers = !stalled.isEmpty() && stalled.size() < evidence.latest().partitions().size();
    if (hasOthers && hasRecentCommit(evidence)) {
      var oldest = stalled.stream().min(Map.Entry.comparingByValue()).get();
      var alert = stalledAlert(evidence, oldest, stalled.size());
      return isAbandoned(evidence, oldest.getKey()) ? alert.since(oldest.getValue()) : alert;
    }
    var healthy =
        evidence.unknownIfLagIncomplete().orElseGet(SymptomType.PARTITION_STALLED::healthy);
    var isTooEarly =
        evidence.window().observedDuration().compareTo(limit) < 0 && !waiting.isEmpty();
    return hasOthers || isTooEarly ? healthy.keepingEarlier() : healthy;
  }

  private static boolean hasRecentCommit(StageEvidence evidence) {
    var thresholds = evidence.thresholds();
    var recently =
        Collections.min(List.of(thresholds.alerts().outputSilence(), thresholds.partitionStall()));
    return evidence
        .window()
        .noCommitSince()
        .filter(since -> evidence.hasLasted(since, recently))
        .isEmpty();
  }

  /** Whether other workers have partitions, but none has this one, so no slow batch explains it. */
  private static boolean isAbandoned(StageEvidence evidence, Partition partition) {
    var owned = evidence.ownedPartitions().map(Partition::of).toList();
    return !owned.isEmpty() && !owned.contains(partition);
  }

  private static ObservedCondition stalledAlert(
      StageEvidence evidence, Map.Entry<Partition, Instant> oldest, int all) {
    var partition = oldest.getKey();
    var lag = evidence.latest().lagOf(partition);
    return evidence.alert(
        ProblemReason.PARTITION_NOT_PROCESSED,
        all,
        "stage %s: nothing has been committed in %s for %s while %s records are waiting"
            + " there%s, although other partitions have had commits. %s",
        partition,
        evidence.timeSince(oldest.getValue()),
        lag.equals(MaybeUnknownLong.of(0)) ? "due" : lag,
        all > 1 ? ", nor in " + (all - 1) + " more" : "",
        causeOfStall(evidence, partition));
  }

  private static Message causeOfStall(StageEvidence evidence, Partition partition) {
    var wait = evidence.waits().get(partition);
    if (wait != null && wait.is(ProblemCode.LEADER)) {
      return wait.detail() == null
          ? Message.of("The leader of the partition is not responding; check the brokers")
          : Message.of("The partition is blocked: %s", wait.detail());
    }
    var owners =
        evidence.freshReports().stream()
            .filter(
                report ->
                    report.partitions().stream().map(Partition::of).anyMatch(partition::equals));
    var action =
        TimeoutAdvice.findIn(evidence, partition)
            .map(TimeoutAdvice::describe)
            .or(() -> SilenceCauses.longCall(evidence, owners))
            .map(call -> Message.of(": %s", call))
            .orElse(Message.of("; read the log of that worker"));
    return evidence.latest().group().members().stream()
        .filter(member -> member.assignedPartitions().contains(partition))
        .findFirst()
        .map(owner -> owner.instanceId().isEmpty() ? owner.memberId() : owner.instanceId())
        .map(owner -> Message.of("The consumer group assigns it to %s%s", owner, action))
        .orElse(
            Message.of("The consumer group has not assigned it; wait for the rebalance to finish"));
  }

  static ObservedCondition blockedByTransaction(StageEvidence evidence) {
    var limit = evidence.thresholds().alerts().hangingTransaction();
    var blocked =
        evidence.latest().transactions().blockedPartitions().stream()
            .filter(partition -> evidence.hasLasted(partition.blockedSince(), limit))
            .sorted(Comparator.comparing(BlockedPartition::blockedSince))
            .toList();
    if (blocked.isEmpty()) {
      return unstableOffsets(evidence)
          .or(() -> unendedTransaction(evidence))
          .or(evidence::unknownIfUnreachable)
          .or(evidence::unknownIfLagIncomplete)
          .orElseGet(
              () ->
                  evidence
                      .healthyIfAllReported(SymptomType.BLOCKED_BY_TRANSACTION)
                      .withEndedReasons(
                          ProblemReason.TRANSACTION_OPEN,
                          ProblemReason.TRANSACTION_MARKER_MISSING));
    }
    var oldest = blocked.get(0);
    var isHanging = oldest.transactions().stream().anyMatch(OpenTransaction::isHanging);
    return evidence.alert(
        isHanging ? ProblemReason.TRANSACTION_MARKER_MISSING : ProblemReason.TRANSACTION_OPEN,
        blocked.size(),
        "stage %s: consumers of %s have been blocked at offset %s for %s%s, behind %s; %s",
        oldest.partition(),
        oldest.lastStableOffset(),
        evidence.timeSince(oldest.blockedSince()),
        blocked.size() > 1 ? ", and in " + (blocked.size() - 1) + " more partitions" : "",
        oldest.transactions().isEmpty()
            ? "an unknown transaction: " + oldest.unknownReason()
            : StageEvidence.listed(
                oldest.transactions().stream().map(ProgressRules::describe).toList()),
        isHanging
            ? "check that the operator has Describe on this transactional id. If so, the"
                + " transaction's marker is missing. Then follow the runbook's steps, because a"
                + " manual abort can lose or repeat records"
            : "stop or restart its producer, because the operator fences only dead workers of this stage");
  }

  /** The open transactions of other workers explain a short wait. */
  private static Optional<ObservedCondition> unendedTransaction(StageEvidence evidence) {
    var unended = evidence.problems(ProblemCode.TRANSACTION_NOT_ENDED);
    var limit = evidence.thresholds().alerts().outputSilence();
    return evidence
        .alertOf(unended, "stage %s: %s is not writing: %s")
        .filter(
            alert ->
                unended.stream().anyMatch(problem -> evidence.hasLasted(problem.since(), limit)));
  }

  private static String describe(OpenTransaction transaction) {
    return "%s (producer %s)"
        .formatted(
            transaction.transactionalId().isEmpty()
                ? "a transaction with unknown id"
                : "transactional id " + transaction.transactionalId(),
            transaction.producerId());
  }

  /**
   * Workers do not start in a partition while an open transaction can still change its committed
   * offset. Such transactions belong to workers, so they end soon.
   */
  private static Optional<ObservedCondition> unstableOffsets(StageEvidence evidence) {
    var limit = evidence.thresholds().alerts().outputSilence();
    var waiting =
        evidence.waits().entrySet().stream()
            .filter(partition -> partition.getValue().is(ProblemCode.UNSTABLE_OFFSET))
            .filter(partition -> evidence.hasLasted(partition.getValue().since(), limit))
            .sorted(Comparator.comparing(partition -> partition.getValue().since()))
            .toList();
    return waiting.stream()
        .findFirst()
        .map(
            oldest ->
                evidence.alert(
                    ProblemReason.OFFSETS_NOT_STABLE,
                    waiting.size(),
                    "stage %s: its workers have waited for %s to start in %s, because an open"
                        + " transaction of another worker can still change the committed offset;"
                        + " wait until spec.timeouts.transaction ends it. If it stays open, follow"
                        + " the runbook's steps, because a manual abort can repeat records",
                    evidence.timeSince(oldest.getValue().since()),
                    StageEvidence.listed(waiting.stream().map(Map.Entry::getKey).toList())));
  }
}
