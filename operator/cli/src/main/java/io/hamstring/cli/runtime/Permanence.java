package io.hamstring.cli.runtime;

import io.hamstring.operator.symptom.ProblemReason;
import java.time.Duration;

/**
 * Classifies a problem that the operator reports by whether it can clear without the user. A local
 * run uses this to decide whether to fail or to keep waiting.
 */
enum Permanence {
  /**
   * Only a change to the code or the pipeline resolves the problem, so the run fails immediately.
   */
  PERMANENT,
  /**
   * The problem usually requires a user's action, but a short outage can look the same. It
   * therefore counts as permanent only after the run has made no progress for {@link
   * #BLOCKED_TIMEOUT}.
   */
  PERMANENT_WITHOUT_PROGRESS,
  /** The problem can clear by itself, or does not stop the processing, so the run continues. */
  TEMPORARY;

  /**
   * How long a run with a {@link #PERMANENT_WITHOUT_PROGRESS} problem can make no progress before
   * it fails. This covers a short outage of a service and the next retry of the blocked record.
   */
  private static final Duration BLOCKED_TIMEOUT = Duration.ofSeconds(75);

  static Permanence of(ProblemReason reason) {
    return switch (reason) {
      case STAGE_CANNOT_RUN, LOOKUP_TABLE_MISSING, LOOKUP_TABLE_TOO_LARGE -> PERMANENT;
      case WORKERS_NOT_AUTHORIZED,
          OPERATOR_NOT_AUTHORIZED,
          FENCING_NOT_AUTHORIZED,
          LOOKUP_TABLE_NOT_AUTHORIZED,
          LOOKUP_TABLE_EMPTY,
          LOOKUP_TABLE_INCOMPLETE,
          WORKER_SETTINGS_REJECTED,
          LISTENER_EXPECTS_TLS,
          NOT_A_KAFKA_LISTENER,
          CLIENT_SETTINGS_REJECTED,
          BROKERS_INCOMPATIBLE,
          TOPIC_REJECTED,
          TOPIC_UNFIT_FOR_SORTING,
          TOPIC_DOES_NOT_EXIST,
          WORKERS_WAIT_FOR_TOPIC,
          DATABASE_AHEAD,
          CLICKHOUSE_NOT_AUTHORIZED,
          CLICKHOUSE_MISCONFIGURED,
          RECORDS_UNREADABLE,
          DUE_RECORD_FAILS,
          DATABASE_NOT_AUTHORIZED,
          DATABASE_MISCONFIGURED,
          STATE_MISMATCH,
          STATE_PARTITIONS_ADDED,
          UNPROVEN_STATE,
          TIME_WENT_BACK,
          DEAD_LETTER_TOPIC_UNAVAILABLE,
          PARTITION_BLOCKED ->
          PERMANENT_WITHOUT_PROGRESS;
      case WORKERS_DISCONNECTED,
          OPERATOR_DISCONNECTED,
          PARTITIONS_UNAVAILABLE,
          LOOKUP_TABLE_UNAVAILABLE,
          PARTITIONS_REJECTED,
          INSTANCE_FENCED,
          SHARED_WITH_ANOTHER_PIPELINE,
          USED_BY_ANOTHER_PIPELINE,
          OFFSETS_LOST,
          RECORDS_DELETED,
          OFFSETS_VANISHED,
          OFFSETS_MISSING,
          CLUSTER_REPLACED,
          LOG_TRUNCATED,
          OFFSETS_WENT_BACK,
          DELIVERIES_LOST,
          CLICKHOUSE_UNREACHABLE,
          CLICKHOUSE_OVERLOADED,
          CLICKHOUSE_UNAVAILABLE,
          BATCHES_POSTPONED,
          NO_RECORD_SUCCEEDS,
          DATABASE_UNREACHABLE,
          DATABASE_READ_ONLY,
          DATABASE_BUSY,
          DATABASE_BEHIND,
          PODS_NOT_READY,
          ROLLOUT_FAILED,
          ROLLOUT_HALTED,
          STATE_MEMORY_FULL,
          SLOW_RESTORE,
          LOOKUP_TABLE_LOADING,
          LOOKUP_TABLE_FEEDER_BEHIND,
          WAITING_FOR_CHANGELOG,
          CHANGELOG_UNAVAILABLE,
          CHANGELOG_NOT_COMPACTED,
          UNSAFE_CHANGELOG_SETTINGS,
          STATE_LOST,
          RECORDS_TOO_LATE,
          TOO_FEW_IN_SYNC_REPLICAS,
          THROTTLED,
          NOTHING_COMMITTED,
          MEMBERSHIPS_LOST,
          POLL_TOO_LATE,
          LAG_GROWS_WITH_ABORTS,
          TRANSACTIONS_REFUSED,
          PARTITION_NOT_PROCESSED,
          DEAD_WORKER_IN_GROUP,
          UNKNOWN_WORKER,
          FOREIGN_MEMBER,
          MEMBER_LISTED_TWICE,
          TRANSACTION_OPEN,
          TRANSACTION_MARKER_MISSING,
          OFFSETS_NOT_STABLE,
          LOOKUP_TABLE_BLOCKED,
          TIME_HELD_BY_PARTITION,
          TIME_HELD_BY_NEW_PARTITION,
          TIME_HELD_BY_STOPPED_STAGE,
          TIME_NOT_PUBLISHED,
          LATE_RECORDS_REJECTED,
          LATE_RECORDS_FORWARDED,
          OFFSETS_EXPIRE_SOON,
          INPUT_EXPIRES_SOON,
          OUTPUT_EXPIRES_SOON,
          RECORDS_SKIPPED,
          TOO_FEW_WORKERS,
          SLOW_PROCESSING,
          HOT_PARTITION,
          RATE_LIMITED,
          NOTHING_PROCESSED,
          SCALED_TO_ZERO_EXTERNALLY,
          MAX_WAIT_EXCEEDED,
          INVALID_RECORDS,
          RECORDS_LEFT_OUT,
          BATCHES_NEAR_MAX_POLL_INTERVAL ->
          TEMPORARY;
    };
  }

  /**
   * Whether the run should fail because of this problem, given that it has made no progress for
   * {@code idle}.
   */
  boolean endsRunAfter(Duration idle) {
    return this == PERMANENT
        || this == PERMANENT_WITHOUT_PROGRESS && idle.compareTo(BLOCKED_TIMEOUT) > 0;
  }
}
