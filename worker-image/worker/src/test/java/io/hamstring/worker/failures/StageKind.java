package io.hamstring.worker.failures;

/** The kinds of stage. A new one gets a constant here, and must pass {@link FailureSuiteTest}. */
enum StageKind {
  JAVA(true, true),
  LIBRARY(true, true),
  PYTHON(false, true),
  PYTHON_WITH_STATE(true, false),
  PYTHON_BATCHES(false, true),
  /** A sidecar that does not use the generated server. */
  PLAIN_SIDECAR(true, true),
  SQL(true, false);

  private final boolean canCount;
  private final boolean canBeParallel;

  StageKind(boolean canCount, boolean canBeParallel) {
    this.canCount = canCount;
    this.canBeParallel = canBeParallel;
  }

  /** Whether it has state, unless it processes records in parallel. */
  boolean canCount() {
    return canCount;
  }

  boolean canBeParallel() {
    return canBeParallel;
  }

  boolean hasSidecar() {
    return this == PYTHON
        || this == PYTHON_WITH_STATE
        || this == PYTHON_BATCHES
        || this == PLAIN_SIDECAR;
  }
}
