package io.hamstring.operator.symptom;

import static java.util.Map.entry;

import io.hamstring.contract.ProcessorKind;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.SymptomThresholds;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

public final class SymptomEvaluator {

  /** The reason of {@code InputWithoutOutput} while an input has never had a record. */
  public static final String INPUT_NEVER_WRITTEN = "InputNeverWritten";

  /** The reason of symptoms that only workers can see, while none has started. */
  public static final String NO_WORKERS = "NoWorkers";

  /** The reason of symptoms while this operator has not asked their source yet. */
  public static final String NOT_OBSERVED_YET = "NotObservedYet";

  /** The rule of each symptom, a pure function. WorkersNotReady depends on the pods instead. */
  private static final Map<SymptomType, Function<StageEvidence, ObservedCondition>> RULES =
      Map.ofEntries(
          entry(SymptomType.KAFKA_UNREACHABLE, KafkaRules::kafkaUnreachable),
          entry(SymptomType.NOT_AUTHORIZED, KafkaRules::notAuthorized),
          entry(SymptomType.MISCONFIGURED, KafkaRules::misconfigured),
          entry(SymptomType.TOPIC_MISSING, KafkaRules::topicMissing),
          entry(SymptomType.IDENTITY_CONFLICT, GroupRules::identityConflict),
          entry(SymptomType.REPEATED_MEMBERSHIP_LOSS, MembershipRules::repeatedMembershipLoss),
          entry(SymptomType.FALLING_BEHIND, LagRules::fallingBehind),
          entry(SymptomType.MAX_POLL_EXCEEDED, GroupRules::maxPollExceeded),
          entry(SymptomType.SLOW_BATCHES, GroupRules::slowBatches),
          entry(SymptomType.GHOST_MEMBER, GroupRules::ghostMember),
          entry(SymptomType.INPUT_WITHOUT_OUTPUT, ProgressRules::inputWithoutOutput),
          entry(SymptomType.PARTITION_STALLED, ProgressRules::partitionStalled),
          entry(SymptomType.ABORTS_WHILE_LAG_GROWS, AbortRules::abortsWhileLagGrows),
          entry(SymptomType.STATE_DEGRADED, StateRules::stateDegraded),
          entry(SymptomType.WRITES_DELAYED, KafkaRules::writesDelayed),
          entry(SymptomType.RETENTION_RISK, RetentionRules::retentionRisk),
          entry(SymptomType.BLOCKED_BY_TRANSACTION, ProgressRules::blockedByTransaction),
          entry(SymptomType.DATA_LOSS, DataLossRules::dataLoss),
          entry(SymptomType.DEAD_LETTER_UNAVAILABLE, RecordRules::deadLetterUnavailable),
          entry(SymptomType.POISON_RECORDS, RecordRules::poisonRecords),
          entry(SymptomType.EVENT_TIME_STALLED, TimeStallRules::eventTimeStalled),
          entry(SymptomType.LATE_RECORDS, LateRecordRules::lateRecords),
          entry(SymptomType.RECORDS_REJECTED, RecordRules::recordsRejected),
          entry(SymptomType.PROCESSOR_UNAVAILABLE, RecordRules::processorUnavailable),
          entry(SymptomType.SINK_UNAVAILABLE, RecordRules::sinkUnavailable));

  private SymptomEvaluator() {}

  /** The symptoms of a stage. The {@code active} ones stay until there is evidence of their end. */
  public static Map<SymptomType, ObservedCondition> evaluate(
      MonitoredStage stage,
      ObservationWindow window,
      SymptomThresholds thresholds,
      Instant now,
      Map<SymptomType, ObservedCondition> active) {
    var evidence = new StageEvidence(stage, window, thresholds, now, active);
    var ends = new ProblemEnds(evidence);
    var conditions = new EnumMap<SymptomType, ObservedCondition>(SymptomType.class);
    var tables = new LookupTableRules(evidence);
    RULES.forEach(
        (type, rule) ->
            conditions.put(type, ends.decide(type, tables.over(type, rule.apply(evidence)))));
    return conditions;
  }

  /** A sleeping stage keeps each rule. What only a worker can notice cannot happen to it. */
  public static Map<SymptomType, ObservedCondition> evaluateAsleep(
      MonitoredStage stage,
      ObservationWindow window,
      SymptomThresholds thresholds,
      Instant now,
      Map<SymptomType, ObservedCondition> active) {
    var conditions = evaluate(stage, window, thresholds, now, active);
    conditions.replaceAll((type, seen) -> seen.reason().equals(NO_WORKERS) ? type.healthy() : seen);
    OffsetRules.deletedWhileStopped(new StageEvidence(stage, window, thresholds, now, active))
        .ifPresent(loss -> conditions.put(SymptomType.DATA_LOSS, loss));
    return conditions;
  }

  /** The symptoms that a stage can have although it should have no workers. */
  public static Map<SymptomType, ObservedCondition> evaluateWithoutWorkers(
      MonitoredStage stage, ObservationWindow window, SymptomThresholds thresholds, Instant now) {
    var evidence = new StageEvidence(stage, window, thresholds, now, Map.of());
    var conditions = notObservedWithoutWorkers();
    if (window.latest().lag().isComplete()) {
      conditions.replaceAll((type, unknown) -> type.healthy());
    }
    DataLossRules.whileStopped(evidence)
        .ifPresent(loss -> conditions.put(SymptomType.DATA_LOSS, loss));
    RetentionRules.anyRisk(evidence)
        .ifPresent(risk -> conditions.put(SymptomType.RETENTION_RISK, risk));
    if (!stage.chain().waitingSorts().isEmpty()) {
      conditions.put(SymptomType.EVENT_TIME_STALLED, TimeStallRules.eventTimeStalled(evidence));
    }
    return conditions;
  }

  /** The active {@code PartitionBlocked} symptom, if it outlasts a stop of the workers. */
  public static Optional<ObservedCondition> remainingBlock(
      MonitoredStage stage,
      ObservationWindow window,
      SymptomThresholds thresholds,
      Instant now,
      Map<SymptomType, ObservedCondition> active) {
    var evidence = new StageEvidence(stage, window, thresholds, now, active);
    return Optional.of(SymptomType.POISON_RECORDS)
        .filter(active::containsKey)
        .map(type -> new ProblemEnds(evidence).decide(type, RecordRules.poisonRecords(evidence)))
        .filter(condition -> !condition.records().isEmpty());
  }

  /** Keeps the symptoms of a stage without workers as they are. */
  public static Map<SymptomType, ObservedCondition> notObservedWithoutWorkers() {
    var conditions = new EnumMap<SymptomType, ObservedCondition>(SymptomType.class);
    for (var type : List.of(SymptomType.DATA_LOSS, SymptomType.RETENTION_RISK)) {
      conditions.put(type, type.healthy().keepingEarlier());
    }
    return conditions;
  }

  public static Map<SymptomType, ObservedCondition> notObserved(String stage) {
    var notObserved =
        ObservedCondition.unknown(NOT_OBSERVED_YET, "stage " + stage + " has not been polled yet");
    var conditions = new EnumMap<SymptomType, ObservedCondition>(SymptomType.class);
    RULES.keySet().forEach(type -> conditions.put(type, notObserved));
    return conditions;
  }

  /**
   * The names that messages about a stage contain.
   *
   * @param deadLetterTopic topic for records that it cannot process, or null
   */
  public record MonitoredStage(
      String namespace,
      String name,
      String deployment,
      String deadLetterTopic,
      ProcessorKind processor,
      StagePace pace,
      ChainEvidence chain) {

    /** A stage outside any sorted chain. */
    public MonitoredStage(
        String namespace,
        String name,
        String deployment,
        String deadLetterTopic,
        ProcessorKind processor,
        StagePace pace) {
      this(namespace, name, deployment, deadLetterTopic, processor, pace, ChainEvidence.NONE);
    }

    boolean isSql() {
      return processor == ProcessorKind.SQL;
    }

    String logsCommand(String pod) {
      return "kubectl logs -n " + namespace + " " + pod;
    }

    /** For the log of the container that died: this sidecar, or the worker if it is null. */
    String previousLogCommand(String pod, String sidecar) {
      return logsCommand(pod) + " -c " + (sidecar == null ? "worker" : sidecar) + " --previous";
    }

    /** Unlike {@code kubectl rollout restart}, this command runs a canary trial. */
    String restartCommand(String pipeline) {
      return "kubectl -n %s annotate --overwrite hpl %s %s=%s@$(date +%%s)"
          .formatted(namespace, pipeline, PipelineAnnotations.RESTART, name);
    }
  }
}
