package io.hamstring.bench.workload;

/** Checks the output of one run. Its methods throw {@link IllegalStateException} if it is wrong. */
public interface OutputCheck {

  /** Takes the next output record. */
  void accept(byte[] key, byte[] value);

  /** Takes the next dead letter. */
  default void acceptDeadLetter(byte[] key, byte[] value) {
    throw new IllegalStateException("a good record is a dead letter");
  }

  /**
   * Checks that the outputs were those of the committed input records.
   *
   * @param offsets the committed offset of each input partition
   * @param allowsLaterOutputs whether records after these offsets may have outputs, too
   */
  void requireComplete(int[] offsets, boolean allowsLaterOutputs);
}
