package io.hamstring.contract.report;

import java.time.Instant;
import java.util.List;

/**
 * A problem that slows or stops a whole worker, and can persist across several recoveries.
 *
 * @param code the general code of {@code kind} if there is no specific one
 * @param detail what the worker has observed
 * @param deadLetters the first 100 skipped dead letters of {@link Kind#DEAD_LETTERS_WITHOUT_BODY};
 *     empty for other kinds, and if the report contains none
 */
public record WorkerProblem(
    Kind kind, ProblemCode code, String detail, Instant since, List<DeadLetter> deadLetters) {

  public WorkerProblem {
    code = code == null ? ProblemCode.firstOf(kind) : code;
    detail = Details.bounded(detail);
    deadLetters = deadLetters == null ? List.of() : List.copyOf(deadLetters);
  }

  /** Creates a problem that lists no dead letters. */
  public WorkerProblem(Kind kind, ProblemCode code, String detail, Instant since) {
    this(kind, code, detail, since, List.of());
  }

  /** Creates a problem with the general code of its kind. */
  public WorkerProblem(Kind kind, String detail, Instant since) {
    this(kind, null, detail, since);
  }

  /** The position of a dead letter in the dead-letter topic. */
  public record DeadLetter(String topic, int partition, long offset) {

    @Override
    public String toString() {
      return topic + "-" + partition + "@" + offset;
    }
  }

  /** The kinds of problems. Each has a row in {@link ProblemCode}. */
  public enum Kind {
    /** The brokers have delayed the worker's writes in the last minute, because of a quota. */
    THROTTLED,
    /**
     * A write failed while an output partition was below {@code min.insync.replicas}. Clears with
     * the next committed output.
     */
    TOO_FEW_IN_SYNC_REPLICAS,
    /**
     * A record has exhausted its attempts, but the cause may be an outage rather than the record.
     * An outage is suspected if no other record has succeeded, or if a service is slow or busy. The
     * detail contains the remedy.
     */
    NO_RECORD_SUCCEEDS,
    /**
     * The worker's new version failed its canary trial, so it leaves the records to the old
     * version.
     */
    TRIAL_FAILED,
    /** The worker was asked to reprocess dead letters, but its stage is stateful. */
    DEAD_LETTERS_REFUSED,
    /** Some dead letters lack the original record and cannot be reprocessed. */
    DEAD_LETTERS_WITHOUT_BODY,
    /** The system in which the stage stores its offsets has lost records that were delivered. */
    DELIVERIES_LOST,
    /**
     * The offsets stored in the stage's database are beyond the end of the Kafka log. The detail
     * contains the remedy.
     */
    DATABASE_AHEAD,
    /**
     * The consumer has received no response for several seconds. The worker cannot tell whether it
     * is disconnected, the brokers are down, or a rebalance is in progress.
     */
    NO_BROKER_ANSWERS,
    /**
     * Several consecutive fetches from one broker timed out, although the broker accepts
     * connections.
     */
    FETCHES_TIME_OUT,
    /**
     * The worker has stopped writing, because its last transaction may still be open in a partition
     * and it cannot tell whether to write a commit or an abort marker.
     */
    TRANSACTION_NOT_ENDED,
    /**
     * A call has been running for ten seconds or more, which is not necessarily a fault. The detail
     * contains its duration and top stack frames.
     */
    LONG_CALL,
    /**
     * A broker answered the latest transaction with an error that a new attempt may resolve, such
     * as {@code TRANSACTION_ABORTABLE}. The worker recovers as from an outage, although Kafka is
     * reachable. Clears with the next commit, or with a write that fails in another way.
     */
    TRANSACTION_REFUSED,
    /**
     * The worker waits for a lookup table. The detail names the table, the cause and the remedy.
     */
    LOOKUP_TABLE
  }
}
