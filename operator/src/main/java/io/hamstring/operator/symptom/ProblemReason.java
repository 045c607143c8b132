package io.hamstring.operator.symptom;

import static io.hamstring.operator.symptom.EndEvidence.AT_WORK;
import static io.hamstring.operator.symptom.EndEvidence.KAFKA_REACHED;
import static io.hamstring.operator.symptom.EndEvidence.LAG_KNOWN;
import static io.hamstring.operator.symptom.EndEvidence.LASTING_PROGRESS;
import static io.hamstring.operator.symptom.EndEvidence.MEMBERS_KNOWN;
import static io.hamstring.operator.symptom.EndEvidence.RULE;
import static io.hamstring.operator.symptom.EndEvidence.TRANSACTIONS_KNOWN;
import static io.hamstring.operator.symptom.EndEvidence.WRITES_SUCCEED;
import static io.hamstring.operator.symptom.ProblemEffect.HELD_TIME;
import static io.hamstring.operator.symptom.ProblemEffect.LAG;
import static io.hamstring.operator.symptom.ProblemEffect.NOTHING;
import static io.hamstring.operator.symptom.ProblemEffect.REFUSED_WRITES;
import static io.hamstring.operator.symptom.ProblemEffect.RESTARTS;
import static io.hamstring.operator.symptom.ProblemEffect.SLOW_WRITES;
import static io.hamstring.operator.symptom.ProblemEffect.STALLS;
import static io.hamstring.operator.symptom.ProblemEffect.STOPPED_WORKERS;
import static io.hamstring.operator.symptom.ProblemEffect.WAITING_RECORDS;
import static io.hamstring.operator.symptom.SymptomType.ABORTS_WHILE_LAG_GROWS;
import static io.hamstring.operator.symptom.SymptomType.BLOCKED_BY_TRANSACTION;
import static io.hamstring.operator.symptom.SymptomType.DATA_LOSS;
import static io.hamstring.operator.symptom.SymptomType.DEAD_LETTER_UNAVAILABLE;
import static io.hamstring.operator.symptom.SymptomType.EVENT_TIME_STALLED;
import static io.hamstring.operator.symptom.SymptomType.FALLING_BEHIND;
import static io.hamstring.operator.symptom.SymptomType.GHOST_MEMBER;
import static io.hamstring.operator.symptom.SymptomType.IDENTITY_CONFLICT;
import static io.hamstring.operator.symptom.SymptomType.INPUT_WITHOUT_OUTPUT;
import static io.hamstring.operator.symptom.SymptomType.KAFKA_UNREACHABLE;
import static io.hamstring.operator.symptom.SymptomType.LATE_RECORDS;
import static io.hamstring.operator.symptom.SymptomType.MAX_POLL_EXCEEDED;
import static io.hamstring.operator.symptom.SymptomType.MISCONFIGURED;
import static io.hamstring.operator.symptom.SymptomType.NOT_AUTHORIZED;
import static io.hamstring.operator.symptom.SymptomType.PARTITION_STALLED;
import static io.hamstring.operator.symptom.SymptomType.POISON_RECORDS;
import static io.hamstring.operator.symptom.SymptomType.PROCESSOR_UNAVAILABLE;
import static io.hamstring.operator.symptom.SymptomType.RECORDS_REJECTED;
import static io.hamstring.operator.symptom.SymptomType.REPEATED_MEMBERSHIP_LOSS;
import static io.hamstring.operator.symptom.SymptomType.RETENTION_RISK;
import static io.hamstring.operator.symptom.SymptomType.SINK_UNAVAILABLE;
import static io.hamstring.operator.symptom.SymptomType.SLOW_BATCHES;
import static io.hamstring.operator.symptom.SymptomType.STATE_DEGRADED;
import static io.hamstring.operator.symptom.SymptomType.TOPIC_MISSING;
import static io.hamstring.operator.symptom.SymptomType.WORKERS_NOT_READY;
import static io.hamstring.operator.symptom.SymptomType.WRITES_DELAYED;

import io.hamstring.contract.report.ProblemCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The reasons that a problem's condition can have. Each reason defines its condition, the other
 * symptoms that it explains, and the evidence that clears it.
 *
 * <p>The status can also contain an unknown reason from another release. Such a reason gets only
 * the properties that all known reasons of its condition share.
 */
public enum ProblemReason {
  WORKERS_DISCONNECTED("WorkersDisconnected", KAFKA_UNREACHABLE, STOPPED_WORKERS, RULE),
  OPERATOR_DISCONNECTED("OperatorDisconnected", KAFKA_UNREACHABLE, NOTHING, RULE),
  PARTITIONS_UNAVAILABLE("PartitionsUnavailable", KAFKA_UNREACHABLE, STOPPED_WORKERS, RULE),
  LOOKUP_TABLE_UNAVAILABLE("LookupTableUnavailable", KAFKA_UNREACHABLE, STOPPED_WORKERS, RULE),

  WORKERS_NOT_AUTHORIZED("WorkersNotAuthorized", NOT_AUTHORIZED, STOPPED_WORKERS, WRITES_SUCCEED),
  OPERATOR_NOT_AUTHORIZED("OperatorNotAuthorized", NOT_AUTHORIZED, NOTHING, RULE),
  FENCING_NOT_AUTHORIZED("FencingNotAuthorized", NOT_AUTHORIZED, NOTHING, RULE),
  LOOKUP_TABLE_NOT_AUTHORIZED("LookupTableNotAuthorized", NOT_AUTHORIZED, STOPPED_WORKERS, AT_WORK),

  WORKER_SETTINGS_REJECTED(
      "WorkerSettingsRejected", MISCONFIGURED, STOPPED_WORKERS, WRITES_SUCCEED),
  LISTENER_EXPECTS_TLS("ListenerExpectsTls", MISCONFIGURED, STOPPED_WORKERS, RULE),
  NOT_A_KAFKA_LISTENER("NotAKafkaListener", MISCONFIGURED, STOPPED_WORKERS, RULE),
  CLIENT_SETTINGS_REJECTED("ClientSettingsRejected", MISCONFIGURED, NOTHING, RULE),
  BROKERS_INCOMPATIBLE("BrokersIncompatible", MISCONFIGURED, NOTHING, RULE),
  TOPIC_REJECTED("TopicRejected", MISCONFIGURED, NOTHING, RULE),
  TOPIC_UNFIT_FOR_SORTING("TopicUnfitForSorting", MISCONFIGURED, NOTHING, RULE),
  PARTITIONS_REJECTED("PartitionsRejected", MISCONFIGURED, NOTHING, RULE),

  TOPIC_DOES_NOT_EXIST("TopicDoesNotExist", TOPIC_MISSING, STOPPED_WORKERS, RULE),
  WORKERS_WAIT_FOR_TOPIC("WorkersWaitForTopic", TOPIC_MISSING, STOPPED_WORKERS, WRITES_SUCCEED),
  LOOKUP_TABLE_MISSING("LookupTableMissing", TOPIC_MISSING, STOPPED_WORKERS, AT_WORK),

  INSTANCE_FENCED("InstanceFenced", IDENTITY_CONFLICT, STOPPED_WORKERS, WRITES_SUCCEED),
  SHARED_WITH_ANOTHER_PIPELINE(
      "SharedWithAnotherPipeline", IDENTITY_CONFLICT, NOTHING, KAFKA_REACHED),
  USED_BY_ANOTHER_PIPELINE("UsedByAnotherPipeline", IDENTITY_CONFLICT, NOTHING, RULE),

  OFFSETS_LOST("OffsetsLost", DATA_LOSS, NOTHING, RULE),
  RECORDS_DELETED("RecordsDeleted", DATA_LOSS, NOTHING, RULE),
  OFFSETS_VANISHED("OffsetsVanished", DATA_LOSS, NOTHING, RULE),
  OFFSETS_MISSING("OffsetsMissing", DATA_LOSS, NOTHING, LAG_KNOWN),
  CLUSTER_REPLACED("ClusterReplaced", DATA_LOSS, NOTHING, RULE),
  LOG_TRUNCATED("LogTruncated", DATA_LOSS, NOTHING, RULE),
  OFFSETS_WENT_BACK("OffsetsWentBack", DATA_LOSS, NOTHING, RULE),
  DELIVERIES_LOST("DeliveriesLost", DATA_LOSS, NOTHING, AT_WORK, Trait.ENDS_PROMPTLY),
  DATABASE_AHEAD("DatabaseAhead", DATA_LOSS, NOTHING, AT_WORK, Trait.ENDS_PROMPTLY),

  CLICKHOUSE_UNREACHABLE("ClickHouseUnreachable", SINK_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  CLICKHOUSE_NOT_AUTHORIZED("ClickHouseNotAuthorized", SINK_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  CLICKHOUSE_MISCONFIGURED("ClickHouseMisconfigured", SINK_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  CLICKHOUSE_UNAVAILABLE("ClickHouseUnavailable", SINK_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  CLICKHOUSE_OVERLOADED("ClickHouseOverloaded", SINK_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),

  BATCHES_POSTPONED("BatchesPostponed", PROCESSOR_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  NO_RECORD_SUCCEEDS("NoRecordSucceeds", PROCESSOR_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  STAGE_CANNOT_RUN("StageCannotRun", PROCESSOR_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  RECORDS_UNREADABLE("RecordsUnreadable", PROCESSOR_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  DUE_RECORD_FAILS("DueRecordFails", PROCESSOR_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  DATABASE_UNREACHABLE("DatabaseUnreachable", PROCESSOR_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  DATABASE_NOT_AUTHORIZED("DatabaseNotAuthorized", PROCESSOR_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  DATABASE_READ_ONLY("DatabaseReadOnly", PROCESSOR_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  DATABASE_BUSY("DatabaseBusy", PROCESSOR_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  DATABASE_MISCONFIGURED("DatabaseMisconfigured", PROCESSOR_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  DATABASE_BEHIND("DatabaseBehind", PROCESSOR_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),
  LOOKUP_TABLE_TOO_LARGE("LookupTableTooLarge", PROCESSOR_UNAVAILABLE, STOPPED_WORKERS, AT_WORK),

  PODS_NOT_READY("PodsNotReady", WORKERS_NOT_READY, STALLS, RULE),
  ROLLOUT_FAILED("RolloutFailed", WORKERS_NOT_READY, NOTHING, RULE),
  ROLLOUT_HALTED("RolloutHalted", WORKERS_NOT_READY, NOTHING, RULE),

  STATE_MISMATCH("StateMismatch", STATE_DEGRADED, WAITING_RECORDS, AT_WORK, Trait.BEGINS_AT_ONCE),
  STATE_PARTITIONS_ADDED(
      "StatePartitionsAdded", STATE_DEGRADED, WAITING_RECORDS, AT_WORK, Trait.BEGINS_AT_ONCE),
  UNPROVEN_STATE("UnprovenState", STATE_DEGRADED, WAITING_RECORDS, AT_WORK, Trait.BEGINS_AT_ONCE),
  TIME_WENT_BACK("TimeWentBack", STATE_DEGRADED, WAITING_RECORDS, AT_WORK, Trait.BEGINS_AT_ONCE),
  STATE_MEMORY_FULL("StateMemoryFull", STATE_DEGRADED, WAITING_RECORDS, AT_WORK),
  SLOW_RESTORE("SlowRestore", STATE_DEGRADED, WAITING_RECORDS, AT_WORK),
  LOOKUP_TABLE_EMPTY("LookupTableEmpty", STATE_DEGRADED, STOPPED_WORKERS, RULE),
  LOOKUP_TABLE_INCOMPLETE("LookupTableIncomplete", STATE_DEGRADED, STOPPED_WORKERS, RULE),
  LOOKUP_TABLE_FEEDER_BEHIND("LookupTableFeederBehind", STATE_DEGRADED, STOPPED_WORKERS, RULE),
  LOOKUP_TABLE_LOADING("LookupTableLoading", STATE_DEGRADED, STOPPED_WORKERS, RULE),
  WAITING_FOR_CHANGELOG("WaitingForChangelog", STATE_DEGRADED, WAITING_RECORDS, AT_WORK),
  CHANGELOG_UNAVAILABLE("ChangelogUnavailable", STATE_DEGRADED, NOTHING, AT_WORK),
  CHANGELOG_NOT_COMPACTED("ChangelogNotCompacted", STATE_DEGRADED, NOTHING, KAFKA_REACHED),
  UNSAFE_CHANGELOG_SETTINGS("UnsafeChangelogSettings", STATE_DEGRADED, NOTHING, KAFKA_REACHED),
  STATE_LOST("StateLost", STATE_DEGRADED, NOTHING, RULE),
  RECORDS_TOO_LATE("RecordsTooLate", STATE_DEGRADED, NOTHING, RULE),

  TOO_FEW_IN_SYNC_REPLICAS("TooFewInSyncReplicas", WRITES_DELAYED, WAITING_RECORDS, AT_WORK),
  THROTTLED("Throttled", WRITES_DELAYED, SLOW_WRITES, AT_WORK),

  NOTHING_COMMITTED("NothingCommitted", INPUT_WITHOUT_OUTPUT, STALLS, LASTING_PROGRESS),

  MEMBERSHIPS_LOST("MembershipsLost", REPEATED_MEMBERSHIP_LOSS, RESTARTS, RULE),

  POLL_TOO_LATE("PollTooLate", MAX_POLL_EXCEEDED, NOTHING, RULE),

  LAG_GROWS_WITH_ABORTS("LagGrowsWithAborts", ABORTS_WHILE_LAG_GROWS, LAG, RULE),
  TRANSACTIONS_REFUSED("TransactionsRefused", ABORTS_WHILE_LAG_GROWS, REFUSED_WRITES, RULE),

  PARTITION_NOT_PROCESSED("PartitionNotProcessed", PARTITION_STALLED, LAG, RULE),

  DEAD_WORKER_IN_GROUP("DeadWorkerInGroup", GHOST_MEMBER, STALLS, MEMBERS_KNOWN),
  UNKNOWN_WORKER("UnknownWorker", GHOST_MEMBER, STALLS, MEMBERS_KNOWN),
  FOREIGN_MEMBER("ForeignMember", GHOST_MEMBER, STALLS, MEMBERS_KNOWN),
  MEMBER_LISTED_TWICE("MemberListedTwice", GHOST_MEMBER, STALLS, RULE),

  TRANSACTION_OPEN("TransactionOpen", BLOCKED_BY_TRANSACTION, HELD_TIME, TRANSACTIONS_KNOWN),
  TRANSACTION_MARKER_MISSING(
      "TransactionMarkerMissing", BLOCKED_BY_TRANSACTION, WAITING_RECORDS, TRANSACTIONS_KNOWN),
  OFFSETS_NOT_STABLE("OffsetsNotStable", BLOCKED_BY_TRANSACTION, WAITING_RECORDS, AT_WORK),
  LOOKUP_TABLE_BLOCKED("LookupTableBlocked", BLOCKED_BY_TRANSACTION, STOPPED_WORKERS, RULE),

  DEAD_LETTER_TOPIC_UNAVAILABLE(
      "DeadLetterTopicUnavailable", DEAD_LETTER_UNAVAILABLE, WAITING_RECORDS, AT_WORK),

  TIME_HELD_BY_PARTITION("TimeHeldByPartition", EVENT_TIME_STALLED, NOTHING, RULE),
  TIME_HELD_BY_NEW_PARTITION("TimeHeldByNewPartition", EVENT_TIME_STALLED, NOTHING, RULE),
  TIME_HELD_BY_STOPPED_STAGE("TimeHeldByStoppedStage", EVENT_TIME_STALLED, NOTHING, RULE),
  TIME_NOT_PUBLISHED("TimeNotPublished", EVENT_TIME_STALLED, NOTHING, RULE),

  OFFSETS_EXPIRE_SOON("OffsetsExpireSoon", RETENTION_RISK, NOTHING, RULE),
  INPUT_EXPIRES_SOON("InputExpiresSoon", RETENTION_RISK, NOTHING, LAG_KNOWN),
  OUTPUT_EXPIRES_SOON("OutputExpiresSoon", RETENTION_RISK, NOTHING, RULE),

  PARTITION_BLOCKED("PartitionBlocked", POISON_RECORDS, WAITING_RECORDS, AT_WORK, Trait.OWN_ALERT),
  RECORDS_SKIPPED("RecordsSkipped", POISON_RECORDS, NOTHING, RULE),

  LATE_RECORDS_REJECTED("LateRecordsRejected", LATE_RECORDS, NOTHING, RULE),
  LATE_RECORDS_FORWARDED("LateRecordsForwarded", LATE_RECORDS, NOTHING, RULE),

  TOO_FEW_WORKERS("TooFewWorkers", FALLING_BEHIND, NOTHING, RULE),
  SLOW_PROCESSING("SlowProcessing", FALLING_BEHIND, NOTHING, RULE),
  HOT_PARTITION("HotPartition", FALLING_BEHIND, NOTHING, RULE),
  RATE_LIMITED("RateLimited", FALLING_BEHIND, NOTHING, RULE),
  NOTHING_PROCESSED("NothingProcessed", FALLING_BEHIND, NOTHING, RULE),
  SCALED_TO_ZERO_EXTERNALLY("ScaledToZeroExternally", FALLING_BEHIND, HELD_TIME, RULE),
  MAX_WAIT_EXCEEDED("MaxWaitExceeded", FALLING_BEHIND, NOTHING, RULE),

  INVALID_RECORDS("InvalidRecords", RECORDS_REJECTED, NOTHING, RULE),
  RECORDS_LEFT_OUT("RecordsLeftOut", RECORDS_REJECTED, NOTHING, RULE),

  BATCHES_NEAR_MAX_POLL_INTERVAL("BatchesNearMaxPollInterval", SLOW_BATCHES, NOTHING, RULE);

  private static final Map<String, ProblemReason> BY_ID =
      Stream.of(values()).collect(Collectors.toMap(ProblemReason::id, reason -> reason));

  private static final Map<SymptomType, List<ProblemReason>> BY_TYPE =
      Stream.of(values()).collect(Collectors.groupingBy(ProblemReason::type));

  private final String id;
  private final SymptomType type;
  private final ProblemEffect effect;
  private final EndEvidence end;
  private final Set<Trait> traits;

  /** How a reason differs from the others of its condition. */
  public enum Trait {
    /** The condition is raised without delay, because the problem never ends by itself. */
    BEGINS_AT_ONCE,
    /**
     * The condition clears soon after the problem ends, because its advice is wrong from then on.
     */
    ENDS_PROMPTLY,
    /** The Helm chart has a separate Prometheus alert for this reason. */
    OWN_ALERT;

    public boolean appliesTo(String reason) {
      return BY_ID.containsKey(reason) && BY_ID.get(reason).traits.contains(this);
    }
  }

  ProblemReason(
      String id, SymptomType type, ProblemEffect effect, EndEvidence end, Trait... traits) {
    this.id = id;
    this.type = type;
    this.effect = effect;
    this.end = end;
    this.traits = Set.of(traits);
  }

  /** The reason as it appears in the status. */
  public String id() {
    return id;
  }

  /** The reason that a worker's problem raises; empty if the code has none of its own. */
  static Optional<ProblemReason> of(ProblemCode code) {
    return Optional.ofNullable(
        switch (code) {
          case MEMBERSHIP_LOST -> MEMBERSHIPS_LOST;
          case INSTANCE_FENCED -> INSTANCE_FENCED;
          case ASSIGNOR_REFUSED, MISCONFIGURED -> WORKER_SETTINGS_REJECTED;
          case TRANSPORT_LOST, COMMIT_IN_DOUBT, FETCHES_TIME_OUT -> WORKERS_DISCONNECTED;
          case NOT_AUTHORIZED -> WORKERS_NOT_AUTHORIZED;
          case TOPIC_MISSING -> WORKERS_WAIT_FOR_TOPIC;
          case PROCESSOR_UNAVAILABLE -> BATCHES_POSTPONED;
          case OFFSETS_LOST -> OFFSETS_LOST;
          case CLUSTER_REPLACED -> CLUSTER_REPLACED;
          case POISON_RECORD,
              UNDECIDED,
              POSSIBLE_OUTAGE,
              WORKER_CRASHES,
              TIMER_FAILED,
              DEAD_LETTER_REFUSED,
              CORRUPT_BATCH,
              OVERSIZED_BATCH ->
              PARTITION_BLOCKED;
          case DEAD_LETTER_TOPIC -> DEAD_LETTER_TOPIC_UNAVAILABLE;
          case UNSTABLE_OFFSET -> OFFSETS_NOT_STABLE;
          case LEADER, UNKNOWN_WAIT -> PARTITION_NOT_PROCESSED;
          case UNREADABLE_RECORDS -> RECORDS_UNREADABLE;
          case STAGE_FAULT, TIMERS_UNSUPPORTED -> STAGE_CANNOT_RUN;
          case DUE_WORK_FAILED -> DUE_RECORD_FAILS;
          case UNPROVEN_STATE -> UNPROVEN_STATE;
          case TIME_WENT_BACK -> TIME_WENT_BACK;
          case STATE_CHANGELOG -> WAITING_FOR_CHANGELOG;
          case STATE_RESTORE -> SLOW_RESTORE;
          case STATE_MEMORY -> STATE_MEMORY_FULL;
          case STATE_MISMATCH -> STATE_MISMATCH;
          case TABLE_LOADING -> LOOKUP_TABLE_LOADING;
          case TABLE_MISSING -> LOOKUP_TABLE_MISSING;
          case TABLE_FORBIDDEN -> LOOKUP_TABLE_NOT_AUTHORIZED;
          case TABLE_TOO_LARGE -> LOOKUP_TABLE_TOO_LARGE;
          case TABLE_EMPTY -> LOOKUP_TABLE_EMPTY;
          case TABLE_INCOMPLETE -> LOOKUP_TABLE_INCOMPLETE;
          case TABLE_FEEDER -> LOOKUP_TABLE_FEEDER_BEHIND;
          case TABLE_UNAVAILABLE -> LOOKUP_TABLE_UNAVAILABLE;
          case TABLE_OPEN_TRANSACTION -> LOOKUP_TABLE_BLOCKED;
          case THROTTLED -> THROTTLED;
          case TOO_FEW_IN_SYNC_REPLICAS -> TOO_FEW_IN_SYNC_REPLICAS;
          case NO_RECORD_SUCCEEDS -> NO_RECORD_SUCCEEDS;
          case TRIAL_FAILED -> ROLLOUT_FAILED;
          case DELIVERIES_LOST -> DELIVERIES_LOST;
          case DATABASE_AHEAD -> DATABASE_AHEAD;
          case TRANSACTION_NOT_ENDED -> TRANSACTION_MARKER_MISSING;
          case TRANSACTION_REFUSED -> TRANSACTIONS_REFUSED;
          case PARTITIONS_ADDED -> STATE_PARTITIONS_ADDED;
          case CLICKHOUSE_UNREACHABLE -> CLICKHOUSE_UNREACHABLE;
          case CLICKHOUSE_REFUSED -> CLICKHOUSE_NOT_AUTHORIZED;
          case CLICKHOUSE_MISCONFIGURED -> CLICKHOUSE_MISCONFIGURED;
          case CLICKHOUSE_OVERLOADED -> CLICKHOUSE_OVERLOADED;
          case DATABASE_UNREACHABLE -> DATABASE_UNREACHABLE;
          case DATABASE_REFUSED -> DATABASE_NOT_AUTHORIZED;
          case DATABASE_READ_ONLY -> DATABASE_READ_ONLY;
          case DATABASE_BUSY -> DATABASE_BUSY;
          case DATABASE_MISCONFIGURED -> DATABASE_MISCONFIGURED;
          case DATABASE_BEHIND -> DATABASE_BEHIND;
          default -> null;
        });
  }

  SymptomType type() {
    return type;
  }

  /**
   * The name under which the runbook explains this reason. It is the condition type if the
   * condition has only one reason. Otherwise it is the reason's name, which the condition's section
   * lists.
   */
  String runbookSection() {
    return BY_TYPE.get(type).size() == 1 ? type.id() : id;
  }

  static boolean explains(SymptomType type, String reason, SymptomType other) {
    return rowsFor(type, reason).allMatch(row -> row.effect.includes(other));
  }

  static EndEvidence endOf(SymptomType type, String reason) {
    return rowsFor(type, reason)
        .map(row -> row.end)
        .reduce((first, other) -> first == other ? first : RULE)
        .orElseThrow();
  }

  private static Stream<ProblemReason> rowsFor(SymptomType type, String reason) {
    var known = BY_ID.get(reason);
    return known != null && known.type == type
        ? Stream.of(known)
        : BY_TYPE.getOrDefault(type, List.of()).stream();
  }
}
