package io.hamstring.contract.settings;

/** Computes the {@link TimeChain#allowance} of the stages upstream of a {@code sort} stage. */
public final class PacingAllowance {

  private PacingAllowance() {}

  /**
   * The bytes that one stage can write ahead of its time. The stages share half of the state memory
   * of one worker, because all records can go to one partition. The other half is left for the
   * records within {@code lateness}.
   *
   * @param sortStateBytes the state memory of one worker of the {@code sort} stage
   * @param pacedStages the number of stages upstream of it, without other {@code sort} stages
   */
  public static long of(long sortStateBytes, int pacedStages) {
    return Math.max(1, sortStateBytes / 2 / pacedStages);
  }
}
