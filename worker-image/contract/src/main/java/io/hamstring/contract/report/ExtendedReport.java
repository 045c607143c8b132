package io.hamstring.contract.report;

/** The complete response of {@code GET /report}. Not public API. */
public record ExtendedReport(WorkerReport report, ReportExtensions extensions) {

  public ExtendedReport {
    extensions = extensions == null ? ReportExtensions.NONE : extensions;
  }
}
