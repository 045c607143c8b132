package io.hamstring.contract.report;

/**
 * The part of a {@link WorkerReport} that describes state usage, lookup tables, slow calls, event
 * time and the record on which a canary trial failed. Not public API.
 *
 * @param stateUsage null for a stateless stage
 * @param failedRecord the latest record on which the running canary trial failed
 * @param lookup null for a stage without lookup tables
 * @param slowCalls null if there is no timed-out call or slow batch to report
 * @param time null for a stage outside a sorted chain
 */
public record ReportExtensions(
    StateUsage stateUsage,
    FailedRecord failedRecord,
    LookupReport lookup,
    SlowCalls slowCalls,
    TimeReport time) {

  public static final ReportExtensions NONE = new ReportExtensions(null, null, null, null, null);

  public ReportExtensions withFailedRecord(FailedRecord record) {
    return new ReportExtensions(stateUsage, record, lookup, slowCalls, time);
  }

  public ReportExtensions withTime(TimeReport other) {
    return new ReportExtensions(stateUsage, failedRecord, lookup, slowCalls, other);
  }
}
