package io.hamstring.operator.telemetry;

import static io.hamstring.operator.telemetry.StageObservations.T0;

import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.LookupReport.Table;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportExtensions;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Builds observations of stateless workers with 100 MiB for lookup tables, in 384 MiB. */
public final class TableWorkers {

  public static final List<ProblemCode> WAIT_CAUSES =
      Stream.of(ProblemCode.values()).filter(cause -> cause.name().startsWith("TABLE_")).toList();

  private TableWorkers() {}

  /** A worker whose table is loaded. */
  public static WorkerObservation working(Report report) {
    return observed(
        report, false, new Table("merchants", "merchants", 5, 900, 0, true, null, 0, false));
  }

  /** A worker that has waited since the start of the test. With partitions, its table is loaded. */
  public static WorkerObservation waiting(Report report, ProblemCode cause, String detail) {
    boolean isLoaded = !report.report().partitions().isEmpty();
    var wait = new LookupReport.Wait(cause, detail, T0);
    return observed(
        report, false, new Table("merchants", "merchants", 5, 900, 0, isLoaded, wait, 0, false));
  }

  public static WorkerObservation observed(Report builder, boolean nearlyFull, Table... tables) {
    var report = builder.report();
    var lookup = new LookupReport(List.of(tables), 100 << 20, nearlyFull);
    return new WorkerObservation(
        report.pod(),
        "Running",
        lookup.isLoaded(),
        0,
        0,
        report.with(new ReportExtensions(null, null, lookup, null, null)),
        T0,
        null,
        false,
        ContainerEnd.NONE,
        OptionalLong.of(384 << 20));
  }
}
