package io.hamstring.contract.records;

/** A user's decision for a partition whose changelog does not match its committed offset. */
public enum StateDecision {
  /** The partition continues at its committed offset with the state that the changelog has. */
  KEEP,
  /**
   * The partition continues at its committed offset with an empty store. The changelog is cleared.
   */
  DISCARD
}
