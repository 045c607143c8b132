package io.hamstring.contract.report;

/**
 * Optional report fields that cannot be added to {@link WorkerReport}, whose record components are
 * public API. {@code GET /report} serves them under {@value #FIELD}. Older workers omit them and
 * older operators ignore them, so every component can be null. Not public API.
 *
 * @param stateUsage null for a stateless stage
 * @param failedRecord the latest record on which the running canary trial failed
 * @param lookup null for a stage without lookup tables
 * @param slowCalls null if there is no timed-out call or slow batch to report
 */
public record ReportExtensions(
    StateUsage stateUsage, FailedRecord failedRecord, LookupReport lookup, SlowCalls slowCalls) {

  public static final String FIELD = "extensions";

  public static final ReportExtensions NONE = new ReportExtensions(null, null);

  public ReportExtensions(StateUsage stateUsage, FailedRecord failedRecord) {
    this(stateUsage, failedRecord, null, null);
  }

  public ReportExtensions withLookup(LookupReport tables) {
    return new ReportExtensions(stateUsage, failedRecord, tables, slowCalls);
  }

  public ReportExtensions withFailedRecord(FailedRecord record) {
    return new ReportExtensions(stateUsage, record, lookup, slowCalls);
  }

  public ReportExtensions withSlowCalls(SlowCalls calls) {
    return new ReportExtensions(stateUsage, failedRecord, lookup, calls);
  }
}
