package io.hamstring.operator.symptom;

import io.hamstring.contract.report.BlockedTimer;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.operator.symptom.RolloutEvidence.Edit;
import io.hamstring.operator.telemetry.ContainerEnd;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.TimeReports;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Symptoms of records that a stage rejects or cannot process. */
final class RecordRules {

  /** Fewer invalid records are normal. */
  private static final int MAX_INVALID_PERCENT = 3;

  /** With fewer records, a percentage says little. */
  private static final int MIN_RECORDS = 100;

  private RecordRules() {}

  static ObservedCondition deadLetterUnavailable(StageEvidence evidence) {
    var waiting = evidence.partitionsWaitingFor(SymptomType.DEAD_LETTER_UNAVAILABLE);
    if (waiting.isEmpty()) {
      return evidence.healthyIfAllReported(SymptomType.DEAD_LETTER_UNAVAILABLE);
    }
    return evidence
        .alert(
            ProblemReason.DEAD_LETTER_TOPIC_UNAVAILABLE,
            waiting.size(),
            "stage %s cannot continue in %s because its dead-letter topic is missing or"
                + " rejects records; create the topic that onPoison.deadLetterTopic specifies. If"
                + " it exists, grant the workers Describe and Write on it",
            StageEvidence.listed(
                waiting.stream().map(wait -> Partition.of(wait.partition())).sorted().toList()))
        .waitingAt(WaitingRecord.in(waiting.stream()));
  }

  static ObservedCondition poisonRecords(StageEvidence evidence) {
    var blocked = evidence.partitionsWaitingFor(SymptomType.POISON_RECORDS);
    if (!blocked.isEmpty()) {
      return blockedAlert(evidence, blocked, oldest -> remedy(evidence, oldest))
          .waitingAt(WaitingRecord.in(blocked.stream()));
    }
    var window = evidence.thresholds().recordWindow();
    var recent = evidence.countersWithin(window);
    var poison = recent.poisonRecords();
    // The operator does not know when records failed before it began to observe the stage.
    var mayBeMore =
        evidence.window().observedDuration().compareTo(window) < 0
            && evidence
                    .latest()
                    .reports()
                    .mapToLong(
                        report -> report.counters().deadLettered() + report.counters().skipped())
                    .sum()
                > poison;
    if (poison <= toleratedAmong(recent.recordsIn(), evidence)) {
      var healthy = evidence.healthyIfAllReported(SymptomType.POISON_RECORDS);
      return mayBeMore && healthy.status() == ConditionStatus.FALSE
          ? healthy.keepingEarlier().withEndedReasons(ProblemReason.PARTITION_BLOCKED)
          : healthy;
    }
    var topic = evidence.stage().deadLetterTopic();
    return evidence.alert(
        ProblemReason.RECORDS_SKIPPED,
        poison,
        "stage %s has %s %s in the last %s%s. %s",
        topic == null ? "skipped" : "dead-lettered",
        (mayBeMore ? "at least " : "") + poison + (poison == 1 ? " record" : " records"),
        StageEvidence.text(window),
        evidence
            .anyReported(WorkerReport::lastPoisonRecord)
            .map(
                record ->
                    ", such as offset %s of %s-%s: %s"
                        .formatted(
                            record.offset(), record.topic(), record.partition(), record.reason()))
            .orElse(""),
        topic == null
            ? Message.of("Skipped records produce no output; fix the stage or the producer")
            : Message.of(
                "The topic %s contains them; find the cause with hamstring dead-letters and then fix the stage or the producer",
                topic));
  }

  /** Only dead letters have a threshold, because a skipped record is lost. */
  private static long toleratedAmong(long records, StageEvidence evidence) {
    return evidence.stage().deadLetterTopic() == null
        ? 0
        : Math.max(records, MIN_RECORDS) * evidence.thresholds().alerts().deadLetterPercent() / 100;
  }

  /**
   * The action that loses nothing. It is empty if the worker's detail has the action, or if the
   * code does not show whether the record is bad or a limit was reached.
   */
  private static Message remedy(StageEvidence evidence, ReportedProblem blocked) {
    if (blocked.is(ProblemCode.TIMER_FAILED)) {
      return Message.of("; fix the stage's timer code or the service that it calls");
    }
    if (!blocked.is(
        ProblemCode.BAD_RECORD, ProblemCode.EXPLICIT_REJECTION, ProblemCode.UNDECIDED)) {
      return Message.plain("");
    }
    var ofTimeout =
        TimeoutAdvice.findIn(evidence, Partition.of(blocked.partition()))
            .filter(timeout -> timeout.call().offset() == blocked.partition().waiting().offset())
            .map(timeout -> Message.of("; %s", timeout.remedy()));
    if (blocked.is(ProblemCode.UNDECIDED)) {
      return ofTimeout.orElse(
          Message.of(
              "; check the stage and its dependencies, because the record may be valid. The worker keeps retrying it"));
    }
    if (TrialEvidence.hasFailed(blocked.worker())) {
      return Message.of(
          ". The record may be valid, because the new version failed its trial; follow the Stalled condition");
    }
    if (evidence.stage().deadLetterTopic() != null) {
      return Message.of(
          "; wait for the trial to end, because only a proven version writes dead letters. If it fails, follow the Stalled condition");
    }
    var isStateful = evidence.anyReported(report -> report.diagnostics().state()).isPresent();
    return ofTimeout.orElse(
        Message.of(
            "; %s. Otherwise set the stage's onPoison.deadLetterTopic to keep the record",
            isStateful
                ? "if a change caused this, fix it, as old code may misread state"
                : "if a stage change caused this, revert it"));
  }

  /** The rollout may be the fix, so advice to revert the latest change would be outdated. */
  static ObservedCondition blockedInReplacedWorker(
      StageEvidence evidence, List<ReportedProblem> blocked) {
    return blockedAlert(
        evidence,
        blocked,
        oldest -> Message.of("; wait for the rollout, which is replacing this worker"));
  }

  /** The alert for partitions that were blocked, while no worker reports a blocking record. */
  static ObservedCondition stillBlocked(StageEvidence evidence, List<WaitingRecord> records) {
    return evidence
        .alert(
            ProblemReason.PARTITION_BLOCKED,
            records.size(),
            "stage %s has not resumed in %s, where records are still waiting; wait for the workers to"
                + " retry them. If they fail too, fix the cause or reject them in the code, because a"
                + " skip passes only one record",
            StageEvidence.listed(
                records.stream().map(WaitingRecord::topicPartition).distinct().toList()))
        .waitingAt(records);
  }

  private static ObservedCondition blockedAlert(
      StageEvidence evidence,
      List<ReportedProblem> blocked,
      Function<ReportedProblem, Message> remedy) {
    var problem = Collections.min(blocked, Comparator.comparing(ReportedProblem::since));
    var oldest = problem.partition();
    var offersSkip = !evidence.trial().isRunning();
    var others = blocked.size() > 1 ? ", and in " + (blocked.size() - 1) + " more partitions" : "";
    if (problem.is(ProblemCode.TIMER_FAILED)) {
      var timer = TimeReports.blockedTimerOf(problem).map(BlockedTimer::id).filter(_ -> offersSkip);
      return evidence.alert(
          ProblemReason.PARTITION_BLOCKED,
          blocked.size(),
          "stage %s stopped in %s at a failing timer%s: %s%s%s",
          Partition.of(oldest),
          others,
          problem.text(),
          remedy.apply(problem),
          timer
              .map(
                  id ->
                      ". As a last resort, spec.replays can skip it, but it then has no result: "
                          + skipCommand(evidence, oldest, "skipTimer", "--timer " + id))
              .orElse(""));
    }
    return evidence.alert(
        ProblemReason.PARTITION_BLOCKED,
        Objects.hash(blocked.size(), oldest.waiting().offset()),
        "stage %s stopped in %s at the record with offset %s%s, which it cannot"
            + " process: %s%s%s%s",
        Partition.of(oldest),
        oldest.waiting().offset(),
        others,
        problem.text(),
        remedy.apply(problem),
        offersSkip ? skipWarning(oldest) : "",
        offersSkip
            ? skipCommand(evidence, oldest, "skip", "--offset " + oldest.waiting().offset())
            : "");
  }

  private static String skipWarning(PartitionReport blocked) {
    return ". As a last resort, spec.replays can skip %s no result and no dead letter: "
        .formatted(
            blocked.waiting().endOffset() == null
                ? "it, but it then has"
                : "the whole batch, but its records then have");
  }

  private static String skipCommand(
      StageEvidence evidence, PartitionReport blocked, String action, String target) {
    return "hamstring replay -n %s %s %s --action %s --topic %s --partition %s %s"
        .formatted(
            evidence.stage().namespace(),
            evidence.pipelineName(),
            evidence.stage().name(),
            action,
            blocked.topic(),
            blocked.partition(),
            target);
  }

  static ObservedCondition recordsRejected(StageEvidence evidence) {
    return DatabaseRules.leftOut(evidence)
        .or(() -> invalidRecords(evidence, Optional.empty()))
        .orElseGet(() -> evidence.healthyIfAllReported(SymptomType.RECORDS_REJECTED));
  }

  static Optional<ObservedCondition> invalidRecords(
      StageEvidence evidence, Optional<Edit> suspect) {
    var window = evidence.thresholds().recordWindow();
    var recent = evidence.countersWithin(window);
    var percent = 100 * recent.invalidRecords() / Math.max(1, recent.recordsIn());
    if (recent.recordsIn() < MIN_RECORDS || percent < MAX_INVALID_PERCENT) {
      return Optional.empty();
    }
    return Optional.of(
        evidence.alert(
            ProblemReason.INVALID_RECORDS,
            recent.invalidRecords(),
            "stage %s%s dropped %s %% of its records in the last %s as invalid%s; %s",
            suspect
                .map(
                    edit ->
                        ": after the edit that created version %s of stage %s, the stage"
                            .formatted(edit.version(), edit.stage()))
                .orElse(""),
            percent,
            StageEvidence.text(window),
            evidence
                .anyReported(WorkerReport::lastBrokenRule)
                .map(rule -> ". The latest record violated the rule '" + rule + "'")
                .orElse(""),
            suspect.isPresent()
                ? "revert or fix that edit if you have not yet. If it is correct, fix the upstream producer"
                : "fix the upstream producer. If the records are valid, change the stage's config.requiredLogInformation"));
  }

  /** The workers wait and try again, so no record is lost. */
  static ObservedCondition processorUnavailable(StageEvidence evidence) {
    var waiting = outages(evidence, SymptomType.PROCESSOR_UNAVAILABLE);
    if (waiting.isEmpty()) {
      return failingStage(evidence)
          .orElseGet(
              () ->
                  evidence.untilNextCommit(
                      evidence.healthyIfAllReported(SymptomType.PROCESSOR_UNAVAILABLE),
                      ProblemCode.PROCESSOR_UNAVAILABLE));
    }
    var ofDatabase =
        waiting.stream()
            .filter(problem -> evidence.reasonOf(problem) != ProblemReason.BATCHES_POSTPONED)
            .toList();
    var first = ofDatabase.isEmpty() ? waiting.get(0) : ofDatabase.get(0);
    var remedy =
        switch (first.code()) {
          case SIDECAR_SETTING -> Message.plain(" and then apply the pipeline again");
          case SIDECAR_UNAVAILABLE -> Message.of("; %s", remedyForSidecar(evidence, first.pod()));
          default -> Remedies.afterOutage(first.code());
        };
    return evidence
        .alertOf(ofDatabase, "stage %s: %s cannot write: %s. The records remain in Kafka%s", remedy)
        .or(
            () ->
                evidence.alertOf(
                    waiting,
                    "stage %s: %s cannot process records, which remain in Kafka: %s%s",
                    remedy))
        .orElseThrow();
  }

  /** The unavailable dependencies that raise this condition. */
  private static List<ReportedProblem> outages(StageEvidence evidence, SymptomType type) {
    return evidence.problems(ProblemCode.PROCESSOR_UNAVAILABLE).stream()
        .filter(problem -> evidence.symptomOf(problem) == type)
        .toList();
  }

  private static String remedyForSidecar(StageEvidence evidence, String pod) {
    return evidence.latest().workers().stream()
        .filter(worker -> worker.pod().equals(pod) && evidence.window().deathsInARow(pod) > 0)
        .map(WorkerObservation::lastEnd)
        .filter(end -> end.sidecar() != null && end.isOutOfMemory())
        .findFirst()
        .map(
            end ->
                "container %s ran out of memory, so increase %s"
                    .formatted(end.sidecar(), ContainerEnd.memoryField(true)))
        .orElse(
            "fix the sidecar, starting with its log: %s --all-containers"
                .formatted(evidence.stage().logsCommand(pod)));
  }

  private static Optional<ObservedCondition> failingStage(StageEvidence evidence) {
    return evidence
        .alertOf(
            ProblemCode.STAGE_FAULT,
            "stage %s cannot run in %s: %s; fix its code or image. The records remain in"
                + " Kafka")
        .or(
            () ->
                evidence.alertOf(
                    ProblemCode.TIMERS_UNSUPPORTED,
                    "stage %s cannot run in %s: %s; apply a version that handles timers. The timers"
                        + " and records remain in Kafka"))
        .or(
            () ->
                evidence.alertOf(
                    ProblemCode.UNREADABLE_RECORDS,
                    "stage %s cannot read the records of %s: %s; fix the reported error. The"
                        + " records remain in Kafka"))
        .or(
            () ->
                evidence.alertOf(
                    ProblemCode.DUE_WORK_FAILED,
                    "stage %s cannot write a buffered record of %s that is due: %s; fix the"
                        + " reported error. The worker keeps the record and retries it"))
        .or(() -> cancelledRecord(evidence))
        .or(
            () ->
                evidence.alertOf(
                    ProblemCode.NO_RECORD_SUCCEEDS,
                    "stage %s is retrying a failing record in %s: %s. The record blocks its partition or is"
                        + " given up after onPoison.outageTolerance"));
  }

  /** A record has used its attempts, because each call exceeded {@code maxPollInterval}. */
  private static Optional<ObservedCondition> cancelledRecord(StageEvidence evidence) {
    var failing = evidence.problems(ProblemCode.NO_RECORD_SUCCEEDS);
    return TimeoutAdvice.find(evidence, failing.stream().map(ReportedProblem::worker))
        .filter(TimeoutAdvice::isCancellation)
        .map(
            timeout ->
                evidence.alert(
                    ProblemReason.NO_RECORD_SUCCEEDS,
                    failing.size(),
                    "stage %s: %s",
                    timeout.describe()));
  }

  /** The rows stay in Kafka until they are older than the retention. */
  static ObservedCondition sinkUnavailable(StageEvidence evidence) {
    var waiting = outages(evidence, SymptomType.SINK_UNAVAILABLE);
    return waiting.stream()
        .findFirst()
        .flatMap(
            first ->
                evidence.alertOf(
                    waiting,
                    "stage %s: %s cannot write monitoring rows: %s. The rows since %s remain in Kafka until their retention expires%s",
                    first.since(),
                    Remedies.afterOutage(first.code())))
        .orElseGet(() -> evidence.healthyIfAllReported(SymptomType.SINK_UNAVAILABLE));
  }
}
