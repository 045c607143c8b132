package io.hamstring.operator.condition;

import static io.hamstring.operator.telemetry.StageObservations.T0;

import io.hamstring.contract.FailureKind;
import io.hamstring.operator.spec.Pipeline.AlertSettings;
import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.symptom.StagePace;
import io.hamstring.operator.symptom.SymptomEvaluator;
import io.hamstring.operator.symptom.SymptomEvaluator.MonitoredStage;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.PersistedWindow;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StagePhase;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.SymptomThresholds;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** One simulated worker and the operator that polls it, with the default thresholds. */
final class StageTimeline {

  static final int POLL_SECONDS = 5;

  static final SymptomThresholds THRESHOLDS =
      new SymptomThresholds(
          new AlertSettings(
              3,
              Duration.ofMinutes(10),
              Duration.ofSeconds(45),
              Duration.ofMinutes(5),
              Duration.ofMinutes(15),
              0),
          Duration.ofSeconds(95),
          Duration.ofMinutes(5),
          Duration.ofSeconds(30),
          Duration.ofMinutes(10));

  private record Recovery(FailureKind cause, long second) {}

  private final Random random;
  private final List<Recovery> recoveries = new ArrayList<>();
  private final Map<String, List<ConditionStatus>> transitions = new TreeMap<>();
  private PipelineConditions conditions = PipelineConditions.notObserved();
  private PersistedWindow memory = PersistedWindow.EMPTY;
  private ObservationWindow window;
  private boolean restartsOperator;
  private long second;
  private long logEnd;
  private long committed;
  private long restart = 1;
  private long aborts;
  private long deadLetters;

  StageTimeline(Random random) {
    this.random = random;
    work(POLL_SECONDS);
  }

  /** From now on, the operator restarts about once in three minutes. */
  void restartOperatorAtRandom() {
    restartsOperator = true;
  }

  /** The worker keeps up, with a small and noisy lag. */
  void work(int seconds) {
    for (long end = second + seconds; second < end; ) {
      receive();
      committed = logEnd - random.nextInt(40);
      poll(report().processing(0));
    }
  }

  /** The worker needs this long for one batch. */
  void processSlowly(int seconds) {
    for (long end = second + seconds; second < end; ) {
      receive();
      poll(report().processing(0));
    }
  }

  /** The worker processes a batch, fails to write it, recovers, and begins again. */
  void failToProduce(int seconds, FailureKind cause) {
    for (long end = second + seconds; second < end; ) {
      processSlowly(5 + random.nextInt(25));
      aborts++;
      long failedAt = second;
      for (int polls = random.nextInt(6); polls > 0; polls--) {
        receive();
        poll(report().recovering(cause, failedAt));
      }
      recoveries.add(new Recovery(cause, failedAt));
    }
  }

  /** The same process aborts its transaction and continues with new client IDs. */
  void loseMembership() {
    aborts++;
    restart++;
    recoveries.add(new Recovery(FailureKind.MEMBERSHIP_LOST, second));
  }

  void abort() {
    aborts++;
  }

  void deadLetter(int records) {
    deadLetters += records;
  }

  long countedAborts() {
    return window.counters().aborts();
  }

  String message(String type) {
    return conditions.conditions().get(type).observed().message();
  }

  /** The changes of each condition that has changed since the first poll. */
  Map<String, List<ConditionStatus>> transitions() {
    return transitions;
  }

  private void receive() {
    second += POLL_SECONDS;
    logEnd += 50 + random.nextInt(200);
  }

  private Report report() {
    var report =
        Report.of("w-0", restart)
            .startedAt(POLL_SECONDS + 1)
            .aborts(aborts)
            .deadLettered(deadLetters);
    recoveries.forEach(recovery -> report.recovered(recovery.cause(), recovery.second()));
    return report;
  }

  private void poll(Report report) {
    if (restartsOperator && random.nextInt(36) == 0) {
      memory = window.toPersistedWindow().withLosses(THRESHOLDS.alerts().membershipLosses());
      window = null;
      conditions =
          PipelineConditions.restored(
              conditions.conditions(), 1, List.of("a"), conditions.activeSymptoms());
    }
    var seen =
        StageObservations.at(second)
            .partition(0, committed, logEnd)
            .worker(report.report())
            .build();
    var span = THRESHOLDS.longestWindow();
    window =
        window == null
            ? ObservationWindow.startingWith(span, memory, seen)
            : window.plus(span, seen);
    var before = conditions.conditions();
    conditions =
        conditions.afterObservation(
            observation(window, seen.at(), conditions), TimeScale.REAL_TIME, seen.at());
    before.forEach(
        (type, earlier) -> {
          var status = conditions.conditions().get(type).observed().status();
          if (status != earlier.observed().status()) {
            transitions.computeIfAbsent(type, any -> new ArrayList<>()).add(status);
          }
        });
  }

  static PipelineObservation observation(
      ObservationWindow window, Instant now, PipelineConditions before) {
    var workers = new StageWorkerStatus("a", 1, 1, 0, StagePhase.RUNNING, T0, "");
    var symptoms =
        SymptomEvaluator.evaluate(
            new MonitoredStage("dns", "a", "p-a", null, false, StagePace.UNLIMITED),
            window,
            THRESHOLDS,
            now,
            before.activeIn("a"));
    symptoms.put(SymptomType.WORKERS_NOT_READY, WorkersSymptom.of(workers, now));
    return new PipelineObservation(
        1,
        PipelineObservation.Activity.ACTIVE,
        List.of(),
        List.of(),
        List.of(),
        ReconcileBlocker.NONE,
        List.of(workers),
        Map.of("a", symptoms),
        false);
  }
}
