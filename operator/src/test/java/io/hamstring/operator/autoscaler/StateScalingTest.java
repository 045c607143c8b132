package io.hamstring.operator.autoscaler;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.StateUsage;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.StatefulWorkers;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Autoscales an idle stateful stage with six partitions and a limit of 100 MiB per worker. */
class StateScalingTest {

  private static final int PARTITIONS = 6;
  private static final int HOUR = 3_600;
  private static final String SPEC =
      """
      kafka: {bootstrapServers: 'kafka:9092'}
      stages:
        - {name: work, type: custom, processor: {className: a.B}, inputs: {topics: [in]},
           autoscaling: {minReplicas: %d, maxReplicas: %d}}
      """;

  private final TelemetryStore store = new TelemetryStore();
  private final ScalingPlanner planner =
      new ScalingPlanner(store, new TelemetryConfig(Duration.ofSeconds(5), TimeScale.REAL_TIME));
  private final List<Integer> steps = new ArrayList<>();
  private Pipeline pipeline = pipeline(1, 6);
  private ScalingPlan plan = ScalingPlan.NONE;
  private int second;
  private int workers;
  private int schedulable = PARTITIONS;
  private int[] mebibytes = {1, 1, 1, 1, 1, 1};
  private int expiredMebibytes;
  private boolean boundsItsState;
  private long fullestMebibytes;
  private int silentWorkers;
  private boolean firstRestores;
  private ProblemCode firstWaitsFor;
  private String releaseOfFirst = "0.8.0";

  @ParameterizedTest
  @CsvSource({
    "14 12 12 12 12 12, 1",
    "15 12 12 12 12 12, 2",
    "14 14 14 14 14 14, 2",
    "24 24 24 24 24 24, 2",
    "37 37 1 1 1 1, 3",
    "40 35 0 0 0 0, 6",
    "95 0 0 0 0 0, 6"
  })
  void shrinksOnlyAsFarAsTheLargestStoresFit(String sizes, int expected) {
    mebibytes = Stream.of(sizes.split(" ")).mapToInt(Integer::parseInt).toArray();
    workers = 6;

    var decision = run(HOUR);

    assertThat(decision.replicas()).isEqualTo(expected);
    assertThat(decision.reason().id()).isEqualTo(expected > 1 ? "ScaleDownBlocked" : "LoadFits");
    assertThat(decision.message().contains("75% of its 100 MiB limit")).isEqualTo(expected > 1);
  }

  /** A store that fits a new worker can be too large for the old one that would inherit it. */
  @Test
  void doesNotShrinkWhileWorkersRunDifferentReleases() {
    releaseOfFirst = "0.7.0";
    workers = 3;
    assertThat(run(HOUR).replicas()).isEqualTo(3);

    releaseOfFirst = "0.8.0";
    assertThat(run(HOUR).replicas()).isEqualTo(1);
  }

  @Test
  void expiredEntriesDoNotCount() {
    expiredMebibytes = 80;
    workers = 2;

    assertThat(run(HOUR).replicas()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "14 13 13 13 13 13, 1",
    "15 13 13 13 13 13, 2",
    "27 27 27 27 27 27, 3",
    "79 1 0 0 0 0, 2",
    "80 1 1 1 1 1, 1"
  })
  void warningAddsWorkersUnlessOneStoreCausesIt(String sizes, int expected) {
    mebibytes = Stream.of(sizes.split(" ")).mapToInt(Integer::parseInt).toArray();
    workers = 1;

    assertThat(run(30).replicas()).as("before the assignment has settled").isEqualTo(1);
    run(HOUR);

    assertThat(steps).isEqualTo(IntStream.rangeClosed(2, expected).boxed().toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"built-in", "restoring", "expired"})
  void nearlyFullMemoryWithoutASettledWarningAddsNoWorker(String situation) {
    boundsItsState = situation.equals("built-in");
    firstRestores = situation.equals("restoring");
    expiredMebibytes = situation.equals("expired") ? 90 : 0;
    Arrays.fill(mebibytes, expiredMebibytes > 0 ? 1 : 16);
    workers = 1;

    run(HOUR);

    assertThat(steps).isEmpty();
  }

  @Test
  void warningAtTheMaximumNamesBothRemedies() {
    pipeline = pipeline(1, 2);
    Arrays.fill(mebibytes, 28);
    workers = 2;

    var decision = run(HOUR);

    assertThat(steps).isEmpty();
    assertThat(decision.reason().id()).isEqualTo("MaximumReached");
    assertThat(decision.message()).contains("w-0", "80%", "maxReplicas", "limits.memory");
  }

  @Test
  void warningAddsNoFurtherWorkerWhileAPodIsPending() {
    Arrays.fill(mebibytes, 16);
    workers = 1;
    schedulable = 1;

    run(HOUR);

    assertThat(steps).containsExactly(2);
  }

  /** The state moves between 40% and 160% of one worker's limit, with noise of up to 3%. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void dailyCycleNeitherFillsAWorkerNorFlaps(int seed) {
    var random = new Random(seed);
    workers = 1;
    for (int minute = 0; minute < 2 * 24 * 60; minute += 5) {
      int total = (int) Math.round(100 - 60 * Math.cos(2 * Math.PI * minute / (24 * 60)));
      int noisy = total + random.nextInt(4);
      Arrays.setAll(mebibytes, partition -> (noisy + partition) / PARTITIONS);
      run(300);
    }

    assertThat(steps).containsExactly(2, 3, 2, 1, 2, 3, 2, 1);
    assertThat(fullestMebibytes).isLessThan(90);
  }

  @ParameterizedTest
  @CsvSource({
    "true, 0, in-0 is not restored",
    "false, 1, w-0 has not reported",
    "false, 2, w-0 has not reported"
  })
  void keepsItsWorkersWhileASizeIsUnknown(boolean restores, int silent, String message) {
    workers = 2;
    run(60);
    firstRestores = restores;
    silentWorkers = silent;

    assertThat(run(HOUR).message()).contains(message);
    assertThat(steps).isEmpty();

    firstRestores = false;
    silentWorkers = 0;
    assertThat(run(HOUR).replicas()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"9, 6, limits.memory", "6, 6, limits.memory", "4, 4, maxReplicas"})
  void fullMemoryAddsOneStepPerSettledAssignment(int max, int last, String remedy) {
    pipeline = pipeline(1, max);
    workers = 1;
    firstWaitsFor = ProblemCode.STATE_MEMORY;

    assertThat(run(30).replicas()).isEqualTo(1);
    assertThat(run(40).replicas()).isEqualTo(2);
    var decision = run(HOUR);

    assertThat(steps).containsExactly(2, 3, last);
    assertThat(decision.reason().id()).isEqualTo("MaximumReached");
    assertThat(decision.message()).contains("in-0", remedy).doesNotContain("0 records");
  }

  @Test
  void pendingPodStopsFurtherSteps() {
    workers = 1;
    schedulable = 1;
    firstWaitsFor = ProblemCode.STATE_MEMORY;
    run(HOUR);

    assertThat(steps).containsExactly(2);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "STATE_MEMORY")
  void otherWaitsAddNoWorker(ProblemCode cause) {
    workers = 1;
    firstWaitsFor = cause;
    run(600);

    assertThat(steps).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 0, 1", "20, 0, 2", "20, 1, 2", "35, 0, 3"})
  void sleepsAndWakesWithTheWorkersForItsState(int each, int minAfterEdit, int expected) {
    pipeline = pipeline(0, 6);
    Arrays.fill(mebibytes, each);
    workers = 3;
    assertThat(run(HOUR).isAsleep()).isTrue();
    assertThat(plan.applyTo(pipeline).stages().get(0).wantedPods())
        .as("if a rollout prevents the sleep")
        .hasValue(expected);

    pipeline = pipeline(minAfterEdit, 6);
    plan = plan.afterEdit(T0.plusSeconds(second));

    assertThat(run(10).replicas()).isEqualTo(expected);
  }

  private static Pipeline pipeline(int min, int max) {
    return TestSpecs.resolve(SPEC.formatted(min, max)).pipeline().orElseThrow();
  }

  private ScalingDecision run(int seconds) {
    for (int end = second + seconds; second < end; second += 10) {
      int running = Math.min(workers, schedulable);
      var seen = StageObservations.at(second);
      IntStream.range(0, PARTITIONS).forEach(partition -> seen.partition(partition, 10, 10));
      IntStream.range(0, running).forEach(index -> addWorker(seen, index, running));
      store.record(PipelineKey.of(pipeline).stage("work"), Duration.ofMinutes(10), seen.build());
      var status = new StageWorkerStatus("work", workers, running, 0, StagePhase.RUNNING, T0, "");
      plan =
          new ScalingPlan(
              planner.nextDecisions(
                  pipeline,
                  plan,
                  List.of(status),
                  stage -> WorkerNeed.NONE,
                  T0.plusSeconds(second)));
      if (plan.scaling().get("work").replicas() != workers) {
        workers = plan.scaling().get("work").replicas();
        steps.add(workers);
      }
    }
    return plan.scaling().get("work");
  }

  private void addWorker(StageObservations seen, int index, int running) {
    var pod = "w-" + index;
    var report = Report.of(pod, 1);
    var stores = new ArrayList<StateUsage.Store>();
    for (int partition = index; partition < PARTITIONS; partition += running) {
      if (partition == 0 && firstWaitsFor != null) {
        report.blocked(0, firstWaitsFor, "detail");
      } else {
        report.owning(partition);
      }
      if (partition > 0 || !firstRestores) {
        stores.add(new StateUsage.Store("in", partition, (long) mebibytes[partition] << 20));
      }
    }
    long used = stores.stream().mapToLong(StateUsage.Store::unexpiredBytes).sum() >> 20;
    fullestMebibytes = Math.max(fullestMebibytes, used);
    var usage = new StateUsage(stores, 0, used >= StateUsage.WARNING_PERCENT && !boundsItsState);
    long total = usage.unexpiredBytes() + ((long) expiredMebibytes << 20);
    seen.member(pod);
    if (index < silentWorkers) {
      seen.readyWorkerWithoutReport(pod);
    } else {
      var release = index == 0 ? releaseOfFirst : "0.8.0";
      seen.worker(StatefulWorkers.observed(report, second, total, usage, release));
    }
  }
}
