package io.hamstring.operator.status;

import static io.hamstring.operator.status.PipelineMetrics.add;
import static io.hamstring.operator.status.PipelineMetrics.gauge;

import io.hamstring.operator.spec.FeederGraph;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.symptom.ProblemReason;
import io.hamstring.operator.telemetry.StageLookupTables;
import io.hamstring.operator.telemetry.StageObservation;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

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

  final GaugeSnapshot.Builder feedersBehind =
      gauge(
          "hamstring_stage_lookup_table_feeder_behind",
          "1 for each stage that can be the cause of a stage's LookupTableFeederBehind problem");

  void addFeeders(Labels pipeline, PipelineState state) {
    var graph = new FeederGraph(state.pipeline().map(Pipeline::stages).orElse(List.of()));
    for (var reader : graph.stages()) {
      for (var feeder : graph.awaitedBy(reader, stage -> waitsForFeeder(stage, state))) {
        add(feedersBehind, pipeline.merge(Labels.of("stage", reader.name(), "feeder", feeder)), 1);
      }
    }
  }

  private static boolean waitsForFeeder(PipelineStage stage, PipelineState state) {
    return state.conditions().activeIn(stage.name()).values().stream()
        .anyMatch(
            problem -> problem.reason().equals(ProblemReason.LOOKUP_TABLE_FEEDER_BEHIND.id()));
  }

  void addStage(Labels stage, StageObservation latest) {
    for (var table : StageLookupTables.in(latest).largestCopies()) {
      var labels = stage.add("table", table.name());
      add(rows, labels, table.rows());
      add(bytes, labels, table.bytes());
      add(keylessRecords, labels, table.keylessRecords());
    }
  }
}
