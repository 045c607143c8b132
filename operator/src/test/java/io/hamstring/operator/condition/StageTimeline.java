package io.hamstring.operator.condition;

import static io.hamstring.operator.condition.SimulatedOperator.POLL_SECONDS;

import io.hamstring.contract.FailureKind;
import io.hamstring.operator.symptom.ConditionStatus;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** One simulated worker and the operator that polls it, with the default thresholds. */
final class StageTimeline {

  private record Recovery(FailureKind cause, long second) {}

  private final Random random;
  private final List<Recovery> recoveries = new ArrayList<>();
  private final Map<String, List<ConditionStatus>> transitions = new TreeMap<>();
  private final SimulatedOperator operator = new SimulatedOperator();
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
    return operator.window().counters().aborts();
  }

  String message(String type) {
    return operator.conditions().conditions().get(type).observed().message();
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
      operator.restart();
    }
    var seen =
        StageObservations.at(second)
            .partition(0, committed, logEnd)
            .worker(report.report())
            .build();
    var before = operator.conditions().conditions();
    operator.observeReadyStage(seen);
    before.forEach(
        (type, earlier) -> {
          var status = operator.conditions().conditions().get(type).observed().status();
          if (status != earlier.observed().status()) {
            transitions.computeIfAbsent(type, any -> new ArrayList<>()).add(status);
          }
        });
  }
}
