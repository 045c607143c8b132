package io.hamstring.operator.stage;

/**
 * Whether a stage's proven version produces output. A null value means that this is unknown.
 *
 * <p>A version that drops every record still becomes proven, because the filtering may be intended.
 * If the previous version produced output, the operator emits one warning.
 */
public enum OutputHistory {
  /** The version produces output for at least one in ten input records. */
  USUAL,
  /** The previous version was {@link #USUAL}, and this version has produced no output yet. */
  AWAITED,
  /**
   * There is still no output after {@link #INPUTS_WITHOUT_OUTPUT} inputs. Entering this state emits
   * the warning.
   */
  MISSING;

  static final long INPUTS_WITHOUT_OUTPUT = 1000;

  private static final long INPUTS_PER_OUTPUT = 10;

  /** The minimum number of inputs for a meaningful output ratio. */
  private static final long MIN_INPUTS = 100;

  /** The initial history of a newly proven version. */
  static OutputHistory ofNextVersion(OutputHistory known) {
    return known == USUAL ? AWAITED : null;
  }

  /**
   * Returns the history to store.
   *
   * @param inputs the records that the proven version's running workers have committed since they
   *     started
   */
  static OutputHistory next(OutputHistory known, long inputs, long outputs) {
    if (outputs == 0 && (known == AWAITED || known == MISSING)) {
      return inputs >= INPUTS_WITHOUT_OUTPUT ? MISSING : known;
    }
    if (inputs < MIN_INPUTS) {
      return known == USUAL ? USUAL : null;
    }
    // Without this hysteresis, a ratio near the limit would change the ConfigMap on every poll.
    long limit = known == USUAL ? 2 * INPUTS_PER_OUTPUT : INPUTS_PER_OUTPUT;
    return outputs * limit >= inputs ? USUAL : null;
  }
}
