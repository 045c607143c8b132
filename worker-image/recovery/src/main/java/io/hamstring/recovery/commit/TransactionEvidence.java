package io.hamstring.recovery.commit;

import io.hamstring.recovery.client.TransactionAdmin.Outcome;

/**
 * What a partition shows of one producer's transactions, and which marker it needs. A marker ends
 * all records that the producer has left open there, whichever transaction they belong to.
 *
 * @param commits the transactions that were committed before the failed one
 * @param failed the transaction that was aborted, or whose commit was not answered
 * @param isAcknowledged whether the partition has certainly received records of that transaction
 */
record TransactionEvidence(State commits, State failed, boolean isAcknowledged) {

  /** Whether records have got their marker. */
  enum State {
    /** They have, or there are none. */
    ENDED,
    OPEN,
    /** It cannot be seen, for example behind an older open transaction of another producer. */
    HIDDEN
  }

  /** What the producer has to do before it writes to the partition again. */
  enum Action {
    NONE,
    COMMIT,
    ABORT,
    /** Either marker could be wrong. */
    WAIT
  }

  /**
   * @param outcome that of the failed transaction
   * @param isLastChance whether the transactional ID may never be used again
   */
  Action action(Outcome outcome, boolean isLastChance) {
    if (failed == State.ENDED) {
      return commits == State.OPEN || (commits == State.HIDDEN && isLastChance)
          ? Action.COMMIT
          : Action.NONE;
    }
    return switch (outcome) {
      case COMMITTED -> Action.COMMIT;
      case UNKNOWN -> Action.WAIT;
      case ABORTED -> afterAbort();
    };
  }

  boolean isHidden() {
    return commits == State.HIDDEN || failed == State.HIDDEN;
  }

  /**
   * Kafka writes each marker while a partition keeps its leader. What the partition shows counts
   * more.
   *
   * @param sinceCommit whether it has kept its leader since before the last committed transaction
   * @param sinceFailed the same for the failed one
   */
  TransactionEvidence withSameLeader(boolean sinceCommit, boolean sinceFailed) {
    if (commits == State.OPEN || failed == State.OPEN) {
      return this;
    }
    return new TransactionEvidence(
        sinceCommit ? State.ENDED : commits, sinceFailed ? State.ENDED : failed, isAcknowledged);
  }

  private Action afterAbort() {
    return switch (commits) {
      case ENDED -> Action.ABORT;
      // The abort went to each partition with its records, and would have ended the commits too.
      case OPEN -> isAcknowledged ? Action.WAIT : Action.COMMIT;
      // Where the coordinator had to write an abort marker, a second one changes nothing.
      case HIDDEN -> isAcknowledged ? Action.ABORT : Action.WAIT;
    };
  }
}
