package io.hamstring.operator.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.BuildInfo;
import io.hamstring.contract.FailureKind;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.condition.PipelineConditions;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.condition.ReportedCondition;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.resources.ApplyResult;
import io.hamstring.operator.spec.SpecResolution;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PipelineMetricsTest {

  private static final PipelineKey DNS = new PipelineKey("security", "dns");

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Map<PipelineKey, PipelineState> states = new HashMap<>();

  private final TelemetryStore telemetryStore = new TelemetryStore();

  private final PipelineMetrics metrics =
      new PipelineMetrics(registry, () -> states, telemetryStore, Set::of);

  private void publish(int ready) {
    states.put(
        DNS,
        new PipelineState(
            outcome(),
            List.of(new StageWorkerStatus("detector", 2, ready, 0, StagePhase.RUNNING, null, "")),
            Map.of(),
            ScalingPlan.NONE,
            PipelineConditions.notObserved(),
            null,
            RecentRollouts.NONE,
            ChainHistory.NONE));
  }

  private static String workers(String state, int count) {
    return "hamstring_stage_workers{namespace=\"security\",pipeline=\"dns\",stage=\"detector\",state=\""
        + state
        + "\"} "
        + count
        + ".0\n";
  }

  @Test
  void metricsHaveTheLatestValues() {
    publish(1);
    assertThat(registry.scrape())
        .contains(
            "# TYPE hamstring_stage_workers gauge", workers("wanted", 2), workers("ready", 1));

    publish(2);
    assertThat(registry.scrape()).contains(workers("ready", 2)).doesNotContain(workers("ready", 1));
  }

  @Test
  void partlyUnknownOffsetsHaveNoMetrics() {
    publish(1);
    observe(StageObservations.at(0).partition(0, 3, 10));
    assertThat(registry.scrape())
        .contains("hamstring_stage_lag{", "hamstring_stage_blocked_offsets{");

    observe(StageObservations.at(10).partition(0, 3, 10).unknown(1));
    assertThat(registry.scrape())
        .doesNotContain("hamstring_stage_lag{", "hamstring_stage_blocked_offsets{");
  }

  private void observe(StageObservations observation) {
    telemetryStore.record(DNS.stage("detector"), Duration.ofMinutes(10), observation.build());
  }

  @Test
  void removedPipelineHasNoMetrics() {
    publish(1);

    states.remove(DNS);

    assertThat(registry.scrape()).doesNotContain("security");
  }

  @Test
  void aPipelineIsUnjudgedUntilTheLeaderHasPolledIt() {
    var unjudged = "hamstring_pipeline_unjudged{namespace=\"security\",pipeline=\"dns\"} 1";
    assertThat(registry.scrape()).contains("hamstring_operator_leading 0").doesNotContain(unjudged);

    metrics.reportCoverage(
        () -> Optional.of(new PipelineMetrics.Coverage(Set.of("closed"), Set.of(DNS))));
    assertThat(registry.scrape())
        .contains(
            "hamstring_operator_leading 1",
            "hamstring_operator_build_info{commit=\"%s\",version=\"%s\"} 1"
                .formatted(BuildInfo.CURRENT.commit(), BuildInfo.CURRENT.version()),
            unjudged,
            "unjudged{namespace=\"closed\",pipeline=\"\"} 1");
    publish(1);
    assertThat(registry.scrape()).contains(unjudged);
    observe(StageObservations.at(0).unreachable());
    assertThat(registry.scrape()).doesNotContain(unjudged);
  }

  @Test
  void eachActiveProblemHasItsStageAndReason() {
    var blocked = active("PartitionBlocked");
    var conditions =
        PipelineConditions.restored(
            Map.of("PoisonRecords", blocked, "IdentityConflict", active("UsedByAnotherPipeline")),
            1,
            List.of("a", "b", "c"),
            Map.of(
                "a",
                Map.of(SymptomType.POISON_RECORDS, blocked),
                "b",
                Map.of(SymptomType.POISON_RECORDS, active("RecordsSkipped"))));
    states.put(
        DNS,
        new PipelineState(
            outcome(),
            List.of(),
            Map.of(),
            ScalingPlan.NONE,
            conditions,
            null,
            RecentRollouts.NONE,
            ChainHistory.NONE));

    var series =
        "hamstring_pipeline_problem{condition=\"%s\",namespace=\"security\",pipeline=\"dns\",reason=\"%s\",stage=\"%s\"} 1.0";
    assertThat(
            registry.scrape().lines().filter(line -> line.startsWith("hamstring_pipeline_problem")))
        .containsExactlyInAnyOrder(
            series.formatted("PoisonRecords", "PartitionBlocked", "a"),
            series.formatted("PoisonRecords", "RecordsSkipped", "b"),
            series.formatted("IdentityConflict", "UsedByAnotherPipeline", ""));
  }

  @Test
  void aWaitingReaderNamesItsFeedersAndThoseOfAFeederThatWaitsToo() {
    var stage =
        "{name: %s, type: custom, processor: {className: a.B}, inputs: {topics: [%1$s-in]}, outputs: {topics: [%1$s]}, lookupTables: [%s]}";
    var stages =
        List.of(
            stage.formatted("a", "{name: b}"),
            stage.formatted("b", "{name: c}"),
            stage.formatted("c", "{name: d}"),
            stage.formatted("d", ""));
    var resolved = TestSpecs.resolve("kafka: {bootstrapServers: 'kafka:9092'}\nstages: " + stages);
    var waiting = Map.of(SymptomType.STATE_DEGRADED, active("LookupTableFeederBehind"));
    var loading = Map.of(SymptomType.STATE_DEGRADED, active("LookupTableLoading"));
    var conditions =
        PipelineConditions.restored(
            Map.of(), 1, List.of(), Map.of("a", waiting, "b", waiting, "c", loading));
    states.put(
        DNS,
        new PipelineState(
            outcome(resolved),
            List.of(),
            Map.of(),
            ScalingPlan.NONE,
            conditions,
            null,
            RecentRollouts.NONE,
            ChainHistory.NONE));

    var name = "hamstring_stage_lookup_table_feeder_behind";
    var series = name + "{feeder=\"%s\",namespace=\"security\",pipeline=\"dns\",stage=\"%s\"} 1.0";
    assertThat(registry.scrape().lines().filter(line -> line.startsWith(name)))
        .containsExactlyInAnyOrder(
            series.formatted("b", "a"), series.formatted("c", "a"), series.formatted("c", "b"));
  }

  private static ReportedCondition active(String reason) {
    return new ReportedCondition(ObservedCondition.alert(reason, 1, ""), Instant.EPOCH);
  }

  @Test
  void membershipLossesCountWithinTheAlertWindow() {
    publish(1);
    var stage = DNS.stage("alerter");
    var report =
        StageObservations.Report.of("w-0", 1)
            .recovered(FailureKind.MEMBERSHIP_LOST, 10)
            .recovered(FailureKind.MEMBERSHIP_LOST, 100)
            .report();
    var series =
        "hamstring_stage_membership_losses{namespace=\"security\",pipeline=\"dns\",stage=\"alerter\"} ";
    assertThat(registry.scrape()).doesNotContain(series);

    telemetryStore.record(
        stage, Duration.ofHours(1), StageObservations.at(110).worker(report).build());
    assertThat(registry.scrape()).contains(series + "2.0");

    telemetryStore.record(
        stage, Duration.ofHours(1), StageObservations.at(650).worker(report).build());
    assertThat(registry.scrape()).contains(series + "1.0");
  }

  private static PipelineState.ReconcileOutcome outcome() {
    return outcome(SpecResolver.resolve(TestSpecs.sample("minimal-pipeline")));
  }

  private static PipelineState.ReconcileOutcome outcome(SpecResolution resolved) {
    return new PipelineState.ReconcileOutcome(
        TestSpecs.sample("minimal-pipeline"),
        resolved,
        resolved.pipeline().orElseThrow(),
        null,
        ApplyResult.SUCCESS,
        null,
        ReconcileBlocker.NONE,
        SecretGracePeriod.NONE);
  }
}
