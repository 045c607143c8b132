package io.hamstring.contract;

import java.util.Locale;

/** The type of a stage: one of HAMSTRING's, a generic built-in stage, or custom code. */
public enum StageType {
  LOGSERVER("log_storage.logserver"),
  COLLECTOR("log_collection.collector"),
  PREFILTER("log_filtering.prefilter"),
  INSPECTOR("data_inspection.inspector"),
  DETECTOR("data_analysis.detector"),
  ALERTER("pipeline.alerter"),
  /** Writes monitoring data to ClickHouse; HAMSTRING calls it the monitoring agent. */
  MONITORING("monitoring.agent"),
  /** Writes records to a SQL database, exactly once. */
  SQL("sql"),
  /** Merges its inputs, and forwards each record by key. */
  REPARTITION("repartition"),
  /** Forwards the records of each partition in timestamp order. */
  SORT("sort"),
  CUSTOM("custom");

  private final String fullName;

  StageType(String fullName) {
    this.fullName = fullName;
  }

  /** The type in a HamstringPipeline and in batch settings, such as {@code detector}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Whether a stage of this type accepts any records. The other types are HAMSTRING's, with its
   * message formats, default topics and monitoring rows.
   */
  public boolean isGeneric() {
    return switch (this) {
      case SQL, REPARTITION, SORT, CUSTOM -> true;
      case LOGSERVER, COLLECTOR, PREFILTER, INSPECTOR, DETECTOR, ALERTER, MONITORING -> false;
    };
  }

  /** HAMSTRING's module name, such as {@code data_analysis.detector}. */
  public String fullName() {
    return fullName;
  }
}
