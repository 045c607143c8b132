package io.hamstring.contract.report;

import static io.hamstring.contract.report.ProblemCode.Trait.BLAMES_RECORD;
import static io.hamstring.contract.report.ProblemCode.Trait.FAILS_TRIAL;
import static io.hamstring.contract.report.ProblemCode.Trait.OUTAGE;
import static io.hamstring.contract.report.ProblemCode.Trait.REQUIRES_EDIT;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerProblem.Kind;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of the problems in a worker's report. The detail beside a code is for people, and no
 * program parses it. Not public API.
 *
 * <p>A <em>general</em> code states the {@link FailureKind}, {@link WaitReason} or {@link Kind}
 * that a report contains beside it, and applies if the report has no code or an unknown one. A
 * <em>specific</em> code refines a general one, and has its {@link Trait traits} too.
 */
public enum ProblemCode {

  // General codes of recoveries.
  STALE_BATCH(FailureKind.STALE_BATCH),
  COMMIT_REFUSED(FailureKind.COMMIT_REFUSED),
  MEMBERSHIP_LOST(FailureKind.MEMBERSHIP_LOST),
  INSTANCE_FENCED(FailureKind.INSTANCE_FENCED, OUTAGE),
  ASSIGNOR_REFUSED(FailureKind.ASSIGNOR_REFUSED),
  TRANSPORT_LOST(FailureKind.TRANSPORT_LOST, OUTAGE),
  COMMIT_IN_DOUBT(FailureKind.COMMIT_IN_DOUBT, OUTAGE),
  PRODUCER_LOST(FailureKind.PRODUCER_LOST),
  NOT_AUTHORIZED(FailureKind.NOT_AUTHORIZED, OUTAGE, FAILS_TRIAL),
  MISCONFIGURED(FailureKind.MISCONFIGURED, OUTAGE, FAILS_TRIAL),
  TOPIC_MISSING(FailureKind.TOPIC_MISSING, OUTAGE, FAILS_TRIAL),
  TOPIC_RECREATED(FailureKind.TOPIC_RECREATED),
  PROCESSOR_UNAVAILABLE(FailureKind.PROCESSOR_UNAVAILABLE, OUTAGE, FAILS_TRIAL),
  RECORD_REJECTED(FailureKind.RECORD_REJECTED),
  OFFSETS_LOST(FailureKind.OFFSETS_LOST),

  // General codes of blocked partitions and lookup tables. The worker keeps retrying.
  POISON_RECORD(WaitReason.POISON_RECORD, FAILS_TRIAL, BLAMES_RECORD),
  DEAD_LETTER_TOPIC(WaitReason.DEAD_LETTER_TOPIC, BLAMES_RECORD),
  UNSTABLE_OFFSET(WaitReason.UNSTABLE_OFFSET),
  LEADER(WaitReason.LEADER),
  /** The client cannot read the next records, but nothing proves that they are corrupt. */
  UNREADABLE_RECORDS(WaitReason.POISON_RECORD, FAILS_TRIAL),
  /** The stage cannot run, for example because a class is missing. The record is not at fault. */
  STAGE_FAULT(WaitReason.POISON_RECORD, FAILS_TRIAL, REQUIRES_EDIT),
  /**
   * A record fails, and the stage cannot tell whether the record is at fault. The record is never
   * given up.
   */
  UNDECIDED(WaitReason.POISON_RECORD, FAILS_TRIAL),
  /**
   * A record fails while no other succeeds, and the outage tolerance has already discarded a record
   * since the partition's last success.
   */
  POSSIBLE_OUTAGE(WaitReason.POISON_RECORD, FAILS_TRIAL, BLAMES_RECORD),
  /** The worker crashed or was killed during each attempt of a record. It is not tried again. */
  WORKER_CRASHES(WaitReason.POISON_RECORD, FAILS_TRIAL, BLAMES_RECORD),
  /**
   * A record was given up, but the producer or Kafka refuses its dead letter, usually for its size.
   */
  DEAD_LETTER_REFUSED(WaitReason.POISON_RECORD, FAILS_TRIAL, BLAMES_RECORD),
  /** The next record batch in Kafka is corrupt. */
  CORRUPT_BATCH(WaitReason.POISON_RECORD, FAILS_TRIAL, BLAMES_RECORD),
  /** The next record batch in Kafka contains a record that does not fit into the worker's heap. */
  OVERSIZED_BATCH(WaitReason.POISON_RECORD, FAILS_TRIAL, BLAMES_RECORD),
  /**
   * A record fails, and a newer version wrote the partition's state during its canary trial. The
   * record is not given up, because that state may be the cause.
   */
  UNPROVEN_STATE(WaitReason.POISON_RECORD, FAILS_TRIAL),
  /**
   * A buffered record that is due cannot be written. It is retried and never discarded, and
   * skipping input does not help.
   */
  DUE_WORK_FAILED(WaitReason.POISON_RECORD, FAILS_TRIAL),
  /**
   * A timer fails, times out or crashes the worker, or Kafka refuses its output. It is never
   * discarded automatically, and skipping input does not help; see {@link BlockedTimer}.
   */
  TIMER_FAILED(WaitReason.POISON_RECORD, FAILS_TRIAL),
  /** The partition's store contains timers, and this version of the stage cannot fire them. */
  TIMERS_UNSUPPORTED(WaitReason.POISON_RECORD, FAILS_TRIAL, REQUIRES_EDIT),
  /**
   * The next record of a stage with timers is older than the partition's time, because its {@code
   * sort} stage was rewound. A user must move the stage's offset, whichever version runs.
   */
  TIME_WENT_BACK(WaitReason.LEADER),
  /** The changelog of the partition's state cannot be read or written. */
  STATE_CHANGELOG(WaitReason.LEADER),
  /** The restore of the partition's state is making progress, but is slow. */
  STATE_RESTORE(WaitReason.LEADER),
  /** The partition's state does not fit into the worker's memory. */
  STATE_MEMORY(WaitReason.POISON_RECORD, FAILS_TRIAL),
  /**
   * The changelog does not match the committed offset. A user must decide whether the state is kept
   * or discarded.
   */
  STATE_MISMATCH(WaitReason.LEADER),
  /** A lookup table is being loaded, or its reader is catching up with new rows. */
  TABLE_LOADING(WaitReason.LEADER),
  /** The topic of a lookup table does not exist. */
  TABLE_MISSING(WaitReason.LEADER, FAILS_TRIAL),
  /** The worker is not authorized to describe or read the topic of a lookup table. */
  TABLE_FORBIDDEN(WaitReason.LEADER, FAILS_TRIAL),
  /** A lookup table does not fit into the worker's memory. */
  TABLE_TOO_LARGE(WaitReason.LEADER, FAILS_TRIAL, REQUIRES_EDIT),
  /** The topic of a required lookup table has never had a record with a key. */
  TABLE_EMPTY(WaitReason.LEADER, FAILS_TRIAL),
  /** The topic of a required lookup table is not compacted, and has lost its first records. */
  TABLE_INCOMPLETE(WaitReason.LEADER, FAILS_TRIAL),
  /**
   * A stage that feeds a lookup table has not committed the input that it had before the record.
   */
  TABLE_FEEDER(WaitReason.LEADER),
  /** A partition of a lookup table has no leader, or cannot be read for another reason. */
  TABLE_UNAVAILABLE(WaitReason.LEADER),
  /**
   * A transaction is open in the topic of a lookup table. It hides committed rows that may have
   * been written before the waiting input records.
   */
  TABLE_OPEN_TRANSACTION(WaitReason.LEADER),
  /** A partition is blocked for a reason that this release does not know. */
  UNKNOWN_WAIT,

  // General codes of a whole worker.
  THROTTLED(Kind.THROTTLED),
  TOO_FEW_IN_SYNC_REPLICAS(Kind.TOO_FEW_IN_SYNC_REPLICAS),
  NO_RECORD_SUCCEEDS(Kind.NO_RECORD_SUCCEEDS),
  TRIAL_FAILED(Kind.TRIAL_FAILED),
  DEAD_LETTERS_REFUSED(Kind.DEAD_LETTERS_REFUSED),
  DEAD_LETTERS_WITHOUT_BODY(Kind.DEAD_LETTERS_WITHOUT_BODY),
  DELIVERIES_LOST(Kind.DELIVERIES_LOST),
  DATABASE_AHEAD(Kind.DATABASE_AHEAD),
  NO_BROKER_ANSWERS(Kind.NO_BROKER_ANSWERS),
  FETCHES_TIME_OUT(Kind.FETCHES_TIME_OUT),
  TRANSACTION_NOT_ENDED(Kind.TRANSACTION_NOT_ENDED),
  LONG_CALL(Kind.LONG_CALL),
  TRANSACTION_REFUSED(Kind.TRANSACTION_REFUSED),
  LOOKUP_TABLE(Kind.LOOKUP_TABLE),

  // Specific codes of a failing record.
  /** The record is at fault, but the worker is not allowed to dead-letter or skip it. */
  BAD_RECORD,
  /** Like {@link #BAD_RECORD}, but the stage's own code has rejected the record. */
  EXPLICIT_REJECTION,
  /** The record is at fault, and {@code onPoison.maxConsecutive} has been reached. */
  FAILURE_LIMIT,
  /** The stage wrote an output, but has no output topic. */
  NO_OUTPUT_TOPIC(REQUIRES_EDIT),

  // Specific codes of a state mismatch.
  /** The input topic has more partitions than the state is valid for. */
  PARTITIONS_ADDED,

  // Specific codes of a state that does not fit into memory.
  /** The buffer of a {@code sort} stage is full. */
  SORT_BUFFER_FULL,

  // Specific codes of rejected settings.
  /**
   * The address leads to another Kafka cluster, in which an input partition has records but no
   * offset. The worker cannot tell whether these records are new or a copy.
   */
  CLUSTER_REPLACED,

  // Specific codes of an unavailable processor.
  /** A dependency of the stage that has no code of its own. */
  SERVICE_UNAVAILABLE,
  SIDECAR_UNAVAILABLE,
  /** The pipeline's settings do not match the sidecar's code. */
  SIDECAR_SETTING(REQUIRES_EDIT),
  /** The sidecar cannot import a module. */
  MISSING_MODULE(REQUIRES_EDIT),
  /** The stage has timers, and an input topic is not the output of a {@code sort} stage. */
  UNSORTED_INPUT(REQUIRES_EDIT),
  WEBHOOK_UNAVAILABLE,
  CLICKHOUSE_UNREACHABLE,
  CLICKHOUSE_REFUSED,
  CLICKHOUSE_MISCONFIGURED,
  CLICKHOUSE_OVERLOADED,
  DATABASE_UNREACHABLE,
  DATABASE_REFUSED,
  DATABASE_READ_ONLY,
  DATABASE_BUSY,
  DATABASE_MISCONFIGURED,
  /** A new group would repeat records that another group has applied to the same database. */
  APPLIED_BY_OTHER_GROUP(REQUIRES_EDIT),
  DATABASE_BEHIND,

  // Specific codes of lost offsets. Of several, a report has the first.
  /** The partition resumed at the end of a truncated log, and may have skipped new records. */
  LOG_END,
  /** The partition resumed where a truncated log diverges from the records already consumed. */
  LOG_DIVERGENCE,
  /** The partition restarted from the beginning, because its topic ID has changed. */
  TOPIC_REPLACED,
  RECORDS_DELETED,

  // Specific codes of a failed login or TLS handshake; see LoginFailures.
  UNTRUSTED_TOKEN_ENDPOINT,
  TOKEN_REFUSED,
  NO_TOKEN,
  UNUSABLE_TOKEN,
  TOKEN_REJECTED,
  MECHANISM_REFUSED,
  EXPIRED_BROKER_CERTIFICATE,
  UNTRUSTED_BROKER,
  WRONG_BROKER_NAME,
  CLIENT_CERTIFICATE_REFUSED,
  HANDSHAKE_FAILED,

  // Codes in the termination message of a worker that rejects its settings.
  INVALID_SETTING(REQUIRES_EDIT),
  MISSING_CLASS(REQUIRES_EDIT),
  MISSING_LIBRARY(REQUIRES_EDIT);

  private static final int MAX_CAUSES = 20;

  private static final Map<Enum<?>, ProblemCode> FIRST_OF_CATEGORY =
      Stream.of(values())
          .filter(code -> code.category != null)
          .collect(Collectors.toMap(code -> code.category, code -> code, (first, _) -> first));

  private final Enum<?> category;
  private final Set<Trait> traits;

  /** What a problem means for the rules that read it. */
  public enum Trait {
    /** The problem counts against a version in its canary trial. */
    FAILS_TRIAL,
    /** The problem persists until the user changes the stage's code or the pipeline. */
    REQUIRES_EDIT,
    /** The cause is outside the worker, so a restart does not help. */
    OUTAGE,
    /** The failure is attributed to the record, and not to a service or the worker. */
    BLAMES_RECORD
  }

  ProblemCode(Trait... traits) {
    this.category = null;
    this.traits = Set.of(traits);
  }

  ProblemCode(FailureKind kind, Trait... traits) {
    this.category = kind;
    this.traits = Set.of(traits);
  }

  ProblemCode(WaitReason reason, Trait... traits) {
    this.category = reason;
    this.traits = Set.of(traits);
  }

  ProblemCode(Kind kind, Trait... traits) {
    this.category = kind;
    this.traits = Set.of(traits);
  }

  /** The first code of a {@link FailureKind}, {@link WaitReason} or {@link Kind}; null for null. */
  static ProblemCode firstOf(Enum<?> category) {
    return category == null ? null : FIRST_OF_CATEGORY.get(category);
  }

  /** The code if it is the general code of a wait, and otherwise null. */
  static ProblemCode ifWait(ProblemCode code) {
    return code == null || code.waitReason() == null ? null : code;
  }

  /** The code with this name; empty if this release does not know it. */
  public static Optional<ProblemCode> named(String name) {
    return Stream.of(values()).filter(code -> code.name().equals(name)).findFirst();
  }

  /** The reason of a wait with this general code; null if the code describes no wait. */
  public WaitReason waitReason() {
    return category instanceof WaitReason reason ? reason : null;
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /**
   * Attaches this code to an exception, and returns that exception. The code is a suppressed
   * exception, because the stage API's exceptions cannot depend on this module.
   */
  public <T extends Throwable> T attachTo(T failure) {
    failure.addSuppressed(new Attachment(this));
    return failure;
  }

  /** The code that is attached to an exception, or else to the first of its causes that has one. */
  public static Optional<ProblemCode> attachedTo(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .flatMap(cause -> Stream.of(cause.getSuppressed()))
        .filter(Attachment.class::isInstance)
        .map(attachment -> ((Attachment) attachment).code)
        .findFirst();
  }

  private static final class Attachment extends Exception {

    private static final long serialVersionUID = 1L;

    private final ProblemCode code;

    Attachment(ProblemCode code) {
      super(code.name(), null, false, false);
      this.code = code;
    }
  }
}
