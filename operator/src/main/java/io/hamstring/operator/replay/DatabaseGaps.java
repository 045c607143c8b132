package io.hamstring.operator.replay;

import io.hamstring.contract.report.DeliveryReport;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.telemetry.Partition;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * How far a stage's database is behind the stage's committed offsets. The data comes from the
 * workers' reports, because the operator has no access to the database.
 *
 * <p>Rewinding the stage based on an outdated report is harmless. If it rewinds too far, the stage
 * skips the records that the database already contains. If it does not rewind far enough, the stage
 * detects the remaining gap and blocks again.
 */
record DatabaseGaps(Map<Partition, DeliveryReport.Checked> checks) {

  /**
   * Collects the database checks from {@code reports}, ignoring those that began before {@code
   * time}.
   */
  static DatabaseGaps since(Instant time, List<WorkerReport> reports) {
    var checks = new HashMap<Partition, DeliveryReport.Checked>();
    reports.stream()
        .map(report -> report.diagnostics().deliveries())
        .filter(Objects::nonNull)
        .filter(report -> !report.at().isBefore(time))
        .flatMap(report -> report.partitions().stream())
        .forEach(check -> checks.put(new Partition(check.topic(), check.partition()), check));
    return new DatabaseGaps(checks);
  }

  boolean isBehind() {
    return checks.values().stream().anyMatch(DeliveryReport.Checked::isBehind);
  }

  /**
   * For each given partition in which the database is behind, the first offset that the database is
   * missing.
   */
  Map<Partition, Long> resumeOffsets(Collection<Partition> partitions) {
    var offsets = new HashMap<Partition, Long>();
    for (var partition : partitions) {
      var check = checks.get(partition);
      if (check == null) {
        throw ReplayException.temporary(
            ("no worker has compared %s with the database since the request. This requires"
                    + " running workers of this release and a writable database")
                .formatted(partition));
      }
      if (check.isBehind() && check.resumeOffset() == null) {
        throw ReplayException.permanent(
            ("the database has no row for %s, and Kafka does not have the offset at which the"
                    + " stage began, so the stage's tables must be restored too. A request with"
                    + " fromOffsets can specify that offset instead, but a wrong offset repeats or"
                    + " skips records")
                .formatted(partition));
      }
      if (check.isBehind()) {
        offsets.put(partition, check.resumeOffset());
      }
    }
    return offsets;
  }
}
