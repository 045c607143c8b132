package io.hamstring.bench;

import java.util.Locale;

/** The workloads of the benchmark, in the order in which they run. */
enum Workload {
  TRANSFORM("transform"),
  LARGE("transform"),
  BATCHES("batches of 1,000 in calls of 25 ms"),
  MALFORMED("transform, 1 % malformed"),
  STATEFUL("count per key"),
  ORDERS("JSON with skewed keys and state"),
  LATENCY("end to end"),
  SLOW("calls of 20 ms"),
  SKEWED("calls of 20 ms, 1 % of 500 ms"),
  SIDECAR("transform in Python"),
  KEYS("count per key in Python"),
  ENRICH("JSON modified in place in Python");

  private final String description;

  Workload(String description) {
    this.description = description;
  }

  String description() {
    return description;
  }

  boolean needsPython() {
    return this == SIDECAR || this == KEYS || this == ENRICH;
  }

  /** The name on the command line and in the report. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
