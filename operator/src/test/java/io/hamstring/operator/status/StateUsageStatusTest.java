package io.hamstring.operator.status;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineSpec;
import io.hamstring.api.v1alpha1.StageStatus;
import io.hamstring.contract.report.LookupReport.Table;
import io.hamstring.contract.report.StateUsage;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.condition.PipelineConditions;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.resources.ApplyResult;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.StatefulWorkers;
import io.hamstring.operator.telemetry.TableWorkers;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.WorkerStateMemory;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** State usage in the status and the metrics. */
class StateUsageStatusTest {

  private final TelemetryStore store = new TelemetryStore();
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  @Test
  void fullestWorkerIsShownAndItsWarningNamesALimit() {
    var status = statusWith(usage(10, false), usage(85, true));

    assertThat(status.warnings).singleElement().asString().contains("nearly full", "to 768Mi");
    assertThat(status.state.usedBytes).isEqualTo(85 << 20);
    assertThat(status.state.limitBytes).isEqualTo(100 << 20);
    assertThat(registry.scrape())
        .containsPattern("hamstring_stage_state_usage_ratio.* 0.85\n")
        .containsPattern("hamstring_stage_state_nearly_full.* 1.0\n");
  }

  @Test
  void stageThatBoundsItsStateShowsOnlyItsUsage() {
    var status = statusWith(usage(94, false));

    assertThat(status.warnings).isNull();
    assertThat(registry.scrape()).containsPattern("hamstring_stage_state_nearly_full.* 0.0\n");
  }

  @Test
  void workerWithoutUsageShowsNothing() {
    var status = statusWith((StateUsage) null);

    assertThat(status.warnings).isNull();
    assertThat(status.state).isNull();
    assertThat(registry.scrape()).doesNotContain("hamstring_stage_state");
  }

  @ParameterizedTest
  @CsvSource({"384, 2, 768Mi", "1024, 2, 2Gi", "1024, 200, 5Gi", ", 2, 1300Mi"})
  void suggestedLimitIncludesStoresThatCannotBeRestored(Long limit, long awaited, String expected) {
    var usage = new StateUsage(usage(99, true).stores(), awaited << 20, true);

    var memoryLimit = limit == null ? OptionalLong.empty() : OptionalLong.of(limit << 20);
    var worker = StatefulWorkers.observed(Report.of("w-0", 1), 0, 99 << 20, usage, memoryLimit);

    assertThat(WorkerStateMemory.remedyFor(StageObservations.at(0).worker(worker).build()))
        .endsWith("to " + expected);
  }

  @Test
  void suggestedLimitStaysTheSameWhileItIsRolledOut() {
    var resource = TestSpecs.sample("minimal-pipeline");
    var spec = (ObjectNode) resource.getSpec().toJson();
    spec.set("template", TestSpecs.tree("resources: {limits: {memory: 768Mi}}"));
    resource.setSpec(new KubernetesSerialization().convertValue(spec, HamstringPipelineSpec.class));
    var old = StatefulWorkers.observed(Report.of("old", 1), 0, 85 << 20, usage(85, true));
    var larger =
        StatefulWorkers.observed(
            Report.of("new", 1), 0, 40 << 20, usage(40, false), OptionalLong.of(768 << 20));

    var status = statusOf(resource, StageObservations.at(0).worker(larger).worker(old).build());

    assertThat(status.warnings).singleElement().asString().contains("to 768Mi");
  }

  @Test
  void lookupTablesAreShownAndAStatelessStageHasNoState() {
    var status =
        statusWithTables(
            false,
            new Table("merchants", "shop.merchants", 7, 1200, 2, true, null, 0, false),
            new Table("rates", "rates", 3, 400, 0, false, null, 0, false));

    assertThat(status.lookupTables)
        .extracting(table -> table.name + " " + table.rows + " " + table.bytes)
        .containsExactly("merchants 7 1200");
    assertThat(status.state).isNull();
    assertThat(status.warnings).isNull();
    assertThat(registry.scrape())
        .containsPattern("hamstring_stage_lookup_table_rows.*table=\"merchants\"} 7.0\n")
        .containsPattern("hamstring_stage_lookup_table_bytes.* 1200.0\n")
        .containsPattern("hamstring_stage_lookup_table_keyless_records.* 2.0\n")
        .containsPattern("hamstring_stage_state_nearly_full.* 0.0\n")
        .doesNotContain("rates", "hamstring_stage_state_usage_ratio");
  }

  @Test
  void keysInSeveralPartitionsAndLongTransactionsOfATableAreWarnings() {
    var status =
        statusWithTables(false, new Table("rates", "rates", 3, 90, 0, true, null, 1, true));

    assertThat(status.warnings)
        .satisfiesExactly(
            text -> assertThat(text).contains("rates has keys in several partitions"),
            text -> assertThat(text).contains("most of its time", "lookup table rates"));
  }

  @Test
  void anEmptyTableIsAWarningOnceItIsLoaded() {
    var status =
        statusWithTables(
            false,
            new Table("merchants", "shop.merchants", 0, 0, 0, true, null, 0, false),
            new Table("rates", "rates", 0, 0, 9, true, null, 0, false),
            new Table("zones", "zones", 0, 0, 0, false, null, 0, false));

    assertThat(status.warnings)
        .satisfiesExactly(
            text -> assertThat(text).contains("merchants is empty", "topic shop.merchants"),
            text -> assertThat(text).contains("rates is empty", "with a key"));
  }

  @Test
  void theMemoryWarningCoversTheTablesOfAStatelessStage() {
    var status =
        statusWithTables(true, new Table("merchants", "m", 7, 85 << 20, 0, true, null, 0, false));

    assertThat(status.warnings)
        .singleElement()
        .asString()
        .contains("lookup tables", "nearly full", "to 768Mi");
    assertThat(registry.scrape()).containsPattern("hamstring_stage_state_nearly_full.* 1.0\n");
  }

  private StageStatus statusWithTables(boolean nearlyFull, Table... tables) {
    var worker = TableWorkers.observed(Report.of("w-0", 1), nearlyFull, tables);
    return statusOf(
        TestSpecs.sample("minimal-pipeline"),
        StageObservations.at(0).partition(0, 1, 1).worker(worker).build());
  }

  private static StateUsage usage(long mebibytes, boolean nearlyFull) {
    return new StateUsage(List.of(new StateUsage.Store("in", 0, mebibytes << 20)), 0, nearlyFull);
  }

  private static StageObservation observed(StateUsage... workers) {
    var seen = StageObservations.at(0).partition(0, 1, 1);
    for (int i = 0; i < workers.length; i++) {
      seen.worker(StatefulWorkers.observed(Report.of("w-" + i, 1), 0, 99 << 20, workers[i]));
    }
    return seen.build();
  }

  private StageStatus statusWith(StateUsage... workers) {
    return statusOf(TestSpecs.sample("minimal-pipeline"), observed(workers));
  }

  private StageStatus statusOf(HamstringPipeline resource, StageObservation observation) {
    var resolved = SpecResolver.resolve(resource);
    var pipeline = resolved.pipeline().orElseThrow();
    var key = PipelineKey.of(pipeline);
    store.record(key.stage("alerter"), Duration.ofMinutes(10), observation);
    var state =
        new PipelineState(
            new PipelineState.ReconcileOutcome(
                resource,
                resolved,
                pipeline,
                null,
                ApplyResult.SUCCESS,
                null,
                ReconcileBlocker.NONE,
                SecretGracePeriod.NONE),
            List.of(new StageWorkerStatus("alerter", 2, 2, 0, StagePhase.RUNNING, null, "")),
            Map.of(),
            ScalingPlan.NONE,
            PipelineConditions.notObserved(),
            new PipelineState.WrittenStatus(null, T0, 0),
            RecentRollouts.NONE,
            ChainHistory.NONE);
    new PipelineMetrics(registry, () -> Map.of(key, state), store, Set::of);
    return new StatusBuilder(store).build(state, T0).stages.get(0);
  }
}
