package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.StateReport.Warning;
import io.hamstring.contract.report.WorkerReport;
import java.util.List;
import java.util.stream.Stream;

/** Finds the warnings about state in the reports of a stage's workers. */
public final class StateWarnings {

  private StateWarnings() {}

  /** The complete warnings of one kind. */
  public static Stream<Warning> in(Stream<WorkerReport> reports, Warning.Kind kind) {
    return reports
        .flatMap(report -> Stream.ofNullable(report.diagnostics().state()))
        .flatMap(state -> state.warnings().stream())
        .filter(warning -> warning.kind() == kind)
        .filter(warning -> warning.detail() != null && warning.at() != null);
  }

  /** Warnings about the design of a stage, one of each kind. They are no symptom. */
  public static List<String> lasting(StageObservation observation) {
    return Stream.of(Warning.Kind.LOSSY_KEYS, Warning.Kind.SEVERAL_INPUTS)
        .flatMap(
            kind ->
                in(observation.reports(), kind)
                    .map(warning -> ReportedText.shortened(warning.detail()))
                    .sorted()
                    .limit(1))
        .toList();
  }
}
