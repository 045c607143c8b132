package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.LookupReport.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** What the workers of a stage report about its lookup tables. */
public record StageLookupTables(List<WorkerObservation> workers) {

  public static StageLookupTables in(StageObservation stage) {
    return new StageLookupTables(stage.workers());
  }

  private Stream<LookupReport> reports() {
    return workers.stream().flatMap(worker -> Stream.ofNullable(worker.extensions().lookup()));
  }

  private Stream<Table> loaded() {
    return reports().flatMap(report -> report.tables().stream()).filter(Table::loaded);
  }

  public boolean areReported() {
    return reports().findAny().isPresent();
  }

  /** The largest complete copy of each table, sorted by name. */
  public List<Table> largestCopies() {
    var byName = new TreeMap<String, Table>();
    loaded()
        .forEach(
            table ->
                byName.merge(
                    table.name(),
                    table,
                    BinaryOperator.maxBy(Comparator.comparingLong(Table::bytes))));
    return List.copyOf(byName.values());
  }

  /** Whether the tables and the state of any worker have reached the warning threshold. */
  public boolean areNearlyFull() {
    return reports().anyMatch(LookupReport::nearlyFull);
  }

  /** A warning for each table that a worker has loaded without finding a row. */
  public List<String> emptyTableWarnings() {
    return loaded()
        .filter(table -> table.rows() == 0)
        .map(StageLookupTables::emptyTableWarning)
        .distinct()
        .sorted()
        .toList();
  }

  private static String emptyTableWarning(Table table) {
    return ReportedText.shortened(
        "lookup table %s is empty, so no lookup finds a row; %s"
            .formatted(
                table.name(),
                (table.keylessRecords() > 0
                        ? "write the records of topic %s with a key, because records without one are ignored"
                        : "check that topic %s is the right one, and that its rows have been written")
                    .formatted(table.topic())));
  }

  /**
   * The reason why a worker is waiting for a lookup table, according to the latest poll; empty if
   * none is waiting. A canary does not count while the stage has other workers, because it does not
   * delay their records.
   */
  public Optional<LookupReport.Wait> currentWait() {
    var answering = workers.stream().filter(WorkerObservation::hasNewReport).toList();
    var proven =
        answering.stream().filter(worker -> !worker.report().diagnostics().awaitsProof()).toList();
    return new StageLookupTables(proven.isEmpty() ? answering : proven)
        .reports()
        .flatMap(report -> report.firstWait().stream())
        .findFirst();
  }
}
