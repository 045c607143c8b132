package io.hamstring.contract.report;

import java.time.Instant;

/**
 * Something that slows or stops a whole worker, and that can last through several recoveries.
 *
 * @param detail what the worker has observed
 */
public record WorkerProblem(Kind kind, String detail, Instant since) {

  /** The kinds of problems. */
  public enum Kind {
    /** The brokers have delayed the worker's writes in the last minute, because of a quota. */
    THROTTLED,
    /**
     * A write failed while an output partition was below {@code min.insync.replicas}. It ends with
     * the next committed output.
     */
    TOO_FEW_IN_SYNC_REPLICAS,
    /**
     * A record has used up its attempts in what may be an outage: no other record has succeeded, or
     * its service is slow or busy. The detail has the remedy.
     */
    NO_RECORD_SUCCEEDS,
    /** The worker has a new version that does not work, so it leaves the records to the old one. */
    TRIAL_FAILED,
    /** The worker is asked to process dead letters again, but its stage has state. */
    DEAD_LETTERS_REFUSED,
    /** Dead letters cannot be processed again; the detail lists them, separated by spaces. */
    DEAD_LETTERS_WITHOUT_BODY,
    /** The system in which the stage stores its offsets has lost records that were delivered. */
    DELIVERIES_LOST,
    /** That system has offsets beyond the end of their log. The detail has the remedy. */
    DATABASE_AHEAD,
    /**
     * The consumer has had no answer for several seconds. The worker cannot know whether it is cut
     * off, the brokers are down, or it only waits for a rebalance.
     */
    NO_BROKER_ANSWERS,
    /** Several fetches in a row from one broker have timed out, although it accepts connections. */
    FETCHES_TIME_OUT,
    /**
     * The worker writes nothing, because its last transaction may still be open in a partition, and
     * it cannot tell which marker would be right.
     */
    TRANSACTION_NOT_ENDED,
    /**
     * A call has run for ten seconds or more, which need not be a fault. The detail has its age and
     * its top frames.
     */
    LONG_CALL,
    /**
     * A broker answered the latest transaction with an error that a new attempt may resolve, such
     * as {@code TRANSACTION_ABORTABLE}. The worker recovers as from an outage, although Kafka is
     * reachable. It ends with the next commit, or with a write that fails in another way.
     */
    TRANSACTION_REFUSED,
    /**
     * The worker waits for a lookup table. The detail names the table, the cause and the remedy.
     */
    LOOKUP_TABLE
  }
}
