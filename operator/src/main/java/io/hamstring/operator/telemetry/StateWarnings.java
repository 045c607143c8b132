package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.StateReport.Warning;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.message.ReportedText;
import java.util.List;
import java.util.stream.Stream;

/** Finds the warnings about state in the reports of a stage's workers. */
public final class StateWarnings {

  private static final int MAX_REPORTED = 5;

  private StateWarnings() {}

  /** The warnings of one kind that have both a detail and a time. */
  public static Stream<Warning> in(Stream<WorkerReport> reports, Warning.Kind kind) {
    return reports
        .flatMap(report -> Stream.ofNullable(report.diagnostics().state()))
        .flatMap(state -> state.warnings().stream())
        .filter(warning -> warning.kind() == kind)
        .filter(warning -> warning.detail() != null && warning.at() != null);
  }

  /** The workers' warnings about a stage's design. They are not symptoms. */
  public static List<String> lasting(StageObservation observation) {
    return observation
        .reports()
        .flatMap(report -> report.diagnostics().warnings().stream())
        .map(ReportedText::shortened)
        .distinct()
        .sorted()
        .limit(MAX_REPORTED)
        .toList();
  }
}
