package io.hamstring.contract.records;

/** A user's decision for a partition whose changelog does not match its committed offset. */
public enum StateDecision {
  /** Resume at the committed offset with the state in the changelog. */
  KEEP,
  /**
   * The partition continues at its committed offset with an empty store. The changelog is cleared.
   */
  DISCARD
}
