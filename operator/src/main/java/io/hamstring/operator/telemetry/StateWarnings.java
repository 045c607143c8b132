package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.StateReport.Warning;
import io.hamstring.contract.report.WorkerReport;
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

  /**
   * The warnings about a stage's design: one of each kind about its state, followed by the other
   * warnings. They are not symptoms.
   */
  public static List<String> lasting(StageObservation observation) {
    var ofState =
        Stream.of(Warning.Kind.LOSSY_KEYS, Warning.Kind.SEVERAL_INPUTS)
            .flatMap(
                kind ->
                    in(observation.reports(), kind)
                        .map(warning -> ReportedText.shortened(warning.detail()))
                        .sorted()
                        .limit(1));
    var others =
        observation
            .reports()
            .flatMap(report -> report.diagnostics().warnings().stream())
            .map(ReportedText::shortened)
            .distinct()
            .sorted()
            .limit(MAX_REPORTED);
    return Stream.concat(ofState, others).toList();
  }
}
