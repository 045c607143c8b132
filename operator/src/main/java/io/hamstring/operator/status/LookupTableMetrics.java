package io.hamstring.operator.status;

import static io.hamstring.operator.status.PipelineMetrics.add;
import static io.hamstring.operator.status.PipelineMetrics.gauge;

import io.hamstring.operator.telemetry.StageLookupTables;
import io.hamstring.operator.telemetry.StageObservation;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;

/** Collects the gauges of lookup tables for one scrape. */
final class LookupTableMetrics {

  final GaugeSnapshot.Builder rows =
      gauge("hamstring_stage_lookup_table_rows", "number of keys in a lookup table");

  final GaugeSnapshot.Builder bytes =
      gauge("hamstring_stage_lookup_table_bytes", "memory that a lookup table uses in each worker");

  final GaugeSnapshot.Builder keylessRecords =
      gauge(
          "hamstring_stage_lookup_table_keyless_records",
          "records of a lookup table's topic that a worker has ignored because they have no key");

  void addStage(Labels stage, StageObservation latest) {
    for (var table : StageLookupTables.in(latest).largestCopies()) {
      var labels = stage.add("table", table.name());
      add(rows, labels, table.rows());
      add(bytes, labels, table.bytes());
      add(keylessRecords, labels, table.keylessRecords());
    }
  }
}
