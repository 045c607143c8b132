package io.hamstring.operator.autoscaler;

import static io.hamstring.operator.telemetry.StageObservations.T0;

import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.operator.autoscaler.LoadedWorker.Log;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A simulated stage with random arrivals, whose workers follow the real {@link ScalingPlanner}. */
final class LoadedStage {

  private static final int POLL_SECONDS = 5;
  private static final int START_SECONDS = 20;
  private static final int DRAIN_SECONDS = 60;
  private static final int PATIENCE_SECONDS = 300;
  private static final String SPEC =
      """
      kafka: {bootstrapServers: 'kafka:9092'}
      stages:
        - name: work
          type: logserver
          inputs: {topics: [in]}
          outputs: {topics: [out]}
          autoscaling: {minReplicas: 1, maxReplicas: %s, targetDrain: %ss}
      """;

  /** Records a second in all partitions. */
  double arriving;

  /** Records a second that one worker can process. */
  double capacity = 30;

  /** The first partition gets this many times the records of each other one. */
  double skew = 1;

  int batchSize = 10;
  int batchTimeout;
  boolean reportsBlocks = true;

  /** The number of workers after each change. */
  final List<Integer> sizes = new ArrayList<>();

  private final TelemetryStore store = new TelemetryStore();
  private final ScalingPlanner planner =
      new ScalingPlanner(
          store, new TelemetryConfig(Duration.ofSeconds(POLL_SECONDS), TimeScale.REAL_TIME));
  private final List<LoadedWorker> workers = new ArrayList<>();
  private final Deque<Integer> recentNeeds = new ArrayDeque<>();
  private final Pipeline pipeline;
  private final Random random;
  private final List<Log> logs;
  private final Duration[] medians;
  private ScalingDecision decision = ScalingDecision.of(1, T0);
  private long second;
  private long changedAt;
  private long workerSeconds;
  private long neededSeconds;
  private double idealLag;

  LoadedStage(int partitions, double arriving, long seed) {
    this.arriving = arriving;
    pipeline =
        TestSpecs.resolve(SPEC.formatted(partitions, DRAIN_SECONDS)).pipeline().orElseThrow();
    random = new Random(seed);
    logs = Stream.generate(Log::new).limit(partitions).toList();
    medians = new Duration[partitions];
    rebalance();
  }

  void blockFirstPartition(boolean isBlocked) {
    logs.get(0).isBlocked = isBlocked;
  }

  void restartOperator() {
    var mapper = Mappers.acrossReleases().build();
    decision = mapper.convertValue(mapper.valueToTree(decision), ScalingDecision.class);
    store.retainStages(PipelineKey.of(pipeline), Set.of());
  }

  /** Divides the capacity for some minutes. */
  void runSlowly(int factor, double minutes) {
    capacity /= factor;
    run(minutes);
    capacity *= factor;
  }

  void run(double minutes) {
    for (long end = second + (long) (60 * minutes); second < end; ) {
      logs.forEach(this::receive);
      workers.forEach(worker -> worker.work(second, capacity, batchSize, batchTimeout));
      second++;
      workerSeconds += decision.replicas();
      if (workers.size() > decision.replicas()
          || workers.size() < decision.replicas() && second >= changedAt + START_SECONDS) {
        rebalance();
      }
      if (second % POLL_SECONDS == 0) {
        poll();
        countNeed();
      }
    }
  }

  ScalingDecision decision() {
    return decision;
  }

  long lag() {
    return logs.stream().filter(log -> !log.isBlocked).mapToLong(Log::lag).sum();
  }

  double workerHours() {
    return workerSeconds / 3600.0;
  }

  double neededHours() {
    return neededSeconds / 3600.0;
  }

  /** Adds the records of one second to a partition. Their number has a Poisson distribution. */
  private void receive(Log log) {
    if (log.lag() == 0) {
      log.batchSince = second;
    }
    double mean = arriving * (log == logs.get(0) ? skew : 1) / (logs.size() - 1 + skew);
    double limit = Math.exp(-mean);
    for (double product = random.nextDouble(); product > limit; product *= random.nextDouble()) {
      log.end++;
    }
  }

  private void rebalance() {
    int size = decision.replicas();
    while (workers.size() < size) {
      medians[workers.size()] = Duration.ZERO;
      workers.add(new LoadedWorker());
    }
    workers.subList(size, workers.size()).clear();
    for (int i = 0; i < size; i++) {
      workers
          .get(i)
          .assign(
              IntStream.iterate(i, n -> n < logs.size(), n -> n + size)
                  .mapToObj(logs::get)
                  .toList());
    }
  }

  private void poll() {
    var poll = StageObservations.at(second);
    for (int i = 0; i < logs.size(); i++) {
      poll.partition(i, logs.get(i).committed, logs.get(i).end);
    }
    for (int i = 0; i < workers.size(); i++) {
      if (second % 60 == 0) {
        medians[i] = workers.get(i).medianCall(second);
      }
      var report = Report.of("w-" + i, 1).batchP50(medians[i]);
      if (i == 0 && logs.get(0).isBlocked && reportsBlocks) {
        report.waiting(0, WaitReason.POISON_RECORD, logs.get(0).committed);
      }
      poll.member("w-" + i).worker(report.report());
    }
    store.record(PipelineKey.of(pipeline).stage("work"), Duration.ofMinutes(10), poll.build());

    int before = decision.replicas();
    var status =
        new StageWorkerStatus("work", before, workers.size(), 0, StagePhase.RUNNING, T0, "");
    var plan = new ScalingPlan(Map.of("work", decision));
    decision =
        planner
            .nextDecisions(
                pipeline, plan, List.of(status), stage -> WorkerNeed.NONE, T0.plusSeconds(second))
            .get("work");
    if (decision.replicas() != before) {
      sizes.add(decision.replicas());
      changedAt = second;
    }
  }

  /**
   * The workers of an ideal autoscaler with the same patience. It knows the true rates, and its
   * workers start at once, so it has only the backlogs that its maximum causes.
   */
  private void countNeed() {
    double perPartition = (arriving + idealLag / DRAIN_SECONDS) / logs.size();
    recentNeeds.add(
        (int)
            Math.ceil(
                logs.size()
                    / Math.max(1, Math.min(logs.size(), Math.floor(capacity / perPartition)))));
    if (recentNeeds.size() > PATIENCE_SECONDS / POLL_SECONDS) {
      recentNeeds.remove();
    }
    int need = Collections.max(recentNeeds);
    neededSeconds += (long) need * POLL_SECONDS;
    idealLag = Math.max(0, idealLag + (arriving - need * capacity) * POLL_SECONDS);
  }
}
