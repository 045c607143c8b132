package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.LookupReport.Table;
import io.hamstring.operator.message.ReportedText;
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

  /** The warnings of all tables that a worker has loaded. */
  public List<String> warnings() {
    return loaded().flatMap(StageLookupTables::warningsOf).distinct().sorted().toList();
  }

  private static Stream<String> warningsOf(Table table) {
    var warnings = Stream.<String>builder();
    if (table.rows() == 0) {
      warnings.add(emptyTableWarning(table));
    }
    if (table.keysInSeveralPartitions() > 0) {
      warnings.add(
          ("lookup table %s has keys in several partitions, so a deleted row can return; write all"
                  + " rows to a new topic, with one partitioner and without adding partitions")
              .formatted(table.name()));
    }
    if (table.delaysStage()) {
      warnings.add(
          ("the stage spends most of its time waiting for transactions in lookup table %s; commit"
                  + " the transactions of the topic's producer more often")
              .formatted(table.name()));
    }
    return warnings.build().map(ReportedText::shortened);
  }

  private static String emptyTableWarning(Table table) {
    return "lookup table %s is empty, so no lookup finds a row; %s"
        .formatted(
            table.name(),
            (table.keylessRecords() > 0
                    ? "write the records of topic %s with a key, because records without one are ignored"
                    : "check that topic %s is the right one, and that its rows have been written")
                .formatted(table.topic()));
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
