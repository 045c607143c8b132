package io.hamstring.e2e.soak;

/** A measured quantity that must level off during the soak test. */
enum Quantity {
  LIVE_HEAP("live heap, KiB", 2 << 10),
  RESIDENT_MEMORY("resident memory, KiB", 16 << 10),
  THREADS("threads", 3),
  OPEN_FILES("open files", 3),
  METRIC_SERIES("metric series", 10),
  STATUS("status, bytes", 1 << 10);

  private final String label;
  private final long tolerance;

  Quantity(String label, long tolerance) {
    this.label = label;
    this.tolerance = tolerance;
  }

  /** The largest growth that still counts as noise. */
  long tolerance() {
    return tolerance;
  }

  @Override
  public String toString() {
    return label;
  }
}
