package io.hamstring.operator.stage;

/**
 * What is known about the outputs of a stage's proven version; null if nothing is. A version that
 * drops every record is proven, because a filter may be meant, but it deserves one warning if the
 * version before had outputs.
 */
public enum OutputHistory {
  /** The version has an output for at least one input in ten. */
  USUAL,
  /** The version before had that, and this one has had no output yet. */
  AWAITED,
  /**
   * The same after {@link #INPUTS_WITHOUT_OUTPUT} inputs. The warning is written with this step.
   */
  MISSING;

  static final long INPUTS_WITHOUT_OUTPUT = 1000;

  private static final long INPUTS_PER_OUTPUT = 10;

  /** Fewer inputs show no share. */
  private static final long MIN_INPUTS = 100;

  /** The history when another version is proven. */
  static OutputHistory ofNextVersion(OutputHistory known) {
    return known == USUAL ? AWAITED : null;
  }

  /**
   * The history to remember.
   *
   * @param inputs committed by the running workers of the proven version since their start
   */
  static OutputHistory next(OutputHistory known, long inputs, long outputs) {
    if (outputs == 0 && (known == AWAITED || known == MISSING)) {
      return inputs >= INPUTS_WITHOUT_OUTPUT ? MISSING : known;
    }
    if (inputs < MIN_INPUTS) {
      return known == USUAL ? USUAL : null;
    }
    // Without this margin, a share near the limit would change the ConfigMap with each poll.
    long limit = known == USUAL ? 2 * INPUTS_PER_OUTPUT : INPUTS_PER_OUTPUT;
    return outputs * limit >= inputs ? USUAL : null;
  }
}
