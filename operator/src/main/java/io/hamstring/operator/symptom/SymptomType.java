package io.hamstring.operator.symptom;

import java.util.Arrays;
import java.util.Optional;

/**
 * The problems that a pipeline can have, the worst first. Each one is a condition that is always
 * present in the status.
 */
public enum SymptomType {
  KAFKA_UNREACHABLE(
      "KafkaUnreachable", "KafkaReachable", "the operator and the workers can reach Kafka"),
  /**
   * Kafka does not authorize the operator or the workers. This is normal for a short time while a
   * broker restarts.
   */
  NOT_AUTHORIZED(
      "NotAuthorized",
      "Authorized",
      "the operator and the workers have all required permissions in Kafka"),
  MISCONFIGURED(
      "Misconfigured", "SettingsAccepted", "the Kafka clients and the brokers accept all settings"),
  /** A topic does not exist. Brokers need some time to learn of a new topic. */
  TOPIC_MISSING("TopicMissing", "TopicsExist", "all topics exist"),
  IDENTITY_CONFLICT(
      "IdentityConflict",
      "NoIdentityConflict",
      "no other pipeline or process uses the same names, groups, topics or member ids"),
  DATA_LOSS("DataLoss", "NoDataLoss", "no records were deleted before they were read"),
  SINK_UNAVAILABLE(
      "SinkUnavailable", "SinkAvailable", "no monitoring rows are waiting for ClickHouse"),
  PROCESSOR_UNAVAILABLE(
      "ProcessorUnavailable",
      "ProcessorAvailable",
      "no stage is waiting for a sidecar, service or file"),
  /** Workers do not start, or the new workers of a rollout do not work. */
  WORKERS_NOT_READY("WorkersNotReady", "AllWorkersReady", "all workers are ready"),
  STATE_DEGRADED("StateDegraded", "StateIntact", "no stage has a problem with state"),
  WRITES_DELAYED(
      "WritesDelayed", "WritesAccepted", "no quota or missing replica is delaying writes"),
  INPUT_WITHOUT_OUTPUT(
      "InputWithoutOutput", "InputCommitted", "no input has waited too long for a commit"),
  REPEATED_MEMBERSHIP_LOSS(
      "RepeatedMembershipLoss",
      "MembershipsStable",
      "no stage loses its group membership repeatedly"),
  MAX_POLL_EXCEEDED(
      "MaxPollExceeded", "PollsInTime", "every worker polls Kafka within maxPollInterval"),
  ABORTS_WHILE_LAG_GROWS(
      "AbortsWhileLagGrows",
      "TransactionsCommitted",
      "the lag does not grow while transactions are aborted"),
  PARTITION_STALLED(
      "PartitionStalled", "NoPartitionStalled", "no partition is stalled while others continue"),
  GHOST_MEMBER(
      "GhostMember", "NoGhostMember", "every member of the consumer groups is a live worker"),
  BLOCKED_BY_TRANSACTION(
      "BlockedByTransaction", "NoBlockingTransaction", "no open transaction blocks consumers"),
  DEAD_LETTER_UNAVAILABLE(
      "DeadLetterUnavailable",
      "DeadLetterTopicAvailable",
      "no partition is waiting for its dead-letter topic"),
  EVENT_TIME_STALLED(
      "EventTimeStalled", "EventTimeAdvances", "no partition holds back the time of a sort stage"),
  RETENTION_RISK(
      "RetentionRisk", "NoRetentionRisk", "no offsets or unread records are known to expire soon"),
  POISON_RECORDS(
      "PoisonRecords", "NoPoisonRecords", "no record was skipped and no partition is blocked"),
  LATE_RECORDS("LateRecords", "NoLateRecords", "no record has reached a sort stage too late"),
  FALLING_BEHIND(
      "FallingBehind", "NotFallingBehind", "no stage has an old backlog that is not shrinking"),
  RECORDS_REJECTED(
      "RecordsRejected", "RecordsValid", "the stages accept nearly all records as valid"),
  SLOW_BATCHES("SlowBatches", "BatchesInTime", "all batches complete well within maxPollInterval");

  private final String id;
  private final String healthyReason;
  private final String healthyMessage;

  SymptomType(String id, String healthyReason, String healthyMessage) {
    this.id = id;
    this.healthyReason = healthyReason;
    this.healthyMessage = healthyMessage;
  }

  public String id() {
    return id;
  }

  public ObservedCondition healthy() {
    return ObservedCondition.of(ConditionStatus.FALSE, healthyReason, healthyMessage);
  }

  public static Optional<SymptomType> ofId(String id) {
    return Arrays.stream(values()).filter(type -> type.id.equals(id)).findFirst();
  }
}
