package io.hamstring.bench;

import java.time.Duration;

/**
 * How often and how long the candidates of a workload run.
 *
 * @param choiceRounds rounds of the {@link PeerChoice}; with 0, all candidates are measured
 * @param warmUpRounds rounds in which the JVMs compile their code; they do not count
 * @param warmUp time at the beginning of each run that does not count
 * @param window measured time of each run
 */
record Schedule(
    int choiceRounds, WarmUp.Length warmUpRounds, int rounds, Duration warmUp, Duration window) {

  /**
   * The number of rounds of the {@link PeerChoice}. With three, the median excludes the round with
   * a cold JVM.
   */
  private static final int CHOICE_ROUNDS = 3;

  private static final Duration CHOICE_WINDOW = Duration.ofSeconds(1);
  private static final Duration FIRST_COMMITS = Duration.ofMillis(300);
  private static final Duration STEADY_STATE = Duration.ofSeconds(1);

  /** The warm-up for sidecar workloads, whose worker is a new JVM in each run. */
  private static final Duration NEW_JVM_WARM_UP = Duration.ofSeconds(25);

  /**
   * A shorter warm-up for workloads that only compare two new worker JVMs with each other. In that
   * comparison, JIT compilation does not have to be complete.
   */
  private static final Duration NEW_JVM_PAIR_WARM_UP = Duration.ofSeconds(10);

  private static final WarmUp.Length UNTIL_STEADY = new WarmUp.Length(2, 4);

  /**
   * A longer warm-up for the first workload, which also JIT-compiles the code that all workloads
   * share.
   */
  private static final WarmUp.Length FIRST_WORKLOAD_WARM_UP = new WarmUp.Length(2, 8);

  /**
   * The schedule for a workload. Workloads that wait for a service vary less, so they have fewer
   * rounds with longer windows.
   */
  static Schedule of(Workload workload, int rounds, Duration window, boolean isFirst) {
    var steady = isFirst ? FIRST_WORKLOAD_WARM_UP : UNTIL_STEADY;
    int fewer = (rounds + 1) / 2;
    return switch (workload) {
      case TRANSFORM, MALFORMED, LARGE ->
          new Schedule(CHOICE_ROUNDS, steady, rounds, FIRST_COMMITS, window);
      case BATCHES, STATEFUL, ORDERS, LATENCY ->
          new Schedule(CHOICE_ROUNDS, steady, rounds, STEADY_STATE, window);
      case SLOW, SKEWED -> new Schedule(0, steady, fewer, STEADY_STATE, window.multipliedBy(2));
      case KEYS ->
          new Schedule(
              0, WarmUp.Length.exactly(0), fewer, NEW_JVM_PAIR_WARM_UP, window.multipliedBy(2));
      case SIDECAR, ENRICH ->
          new Schedule(0, WarmUp.Length.exactly(0), fewer, NEW_JVM_WARM_UP, window.multipliedBy(2));
    };
  }

  /**
   * The schedule for a smoke run, which compares speeds only in the transform workload and runs
   * every other workload once.
   */
  Schedule forSmokeRun(Workload workload) {
    return workload == Workload.TRANSFORM
        ? withWarmUpRounds(2)
        : new Schedule(0, WarmUp.Length.exactly(0), 1, warmUp, window);
  }

  Schedule withWarmUpRounds(int count) {
    return new Schedule(choiceRounds, WarmUp.Length.exactly(count), rounds, warmUp, window);
  }

  Schedule withoutChoice() {
    return new Schedule(0, warmUpRounds, rounds, warmUp, window);
  }

  /** The rounds of the {@link PeerChoice} itself. */
  Schedule forChoice() {
    var shorter = window.compareTo(CHOICE_WINDOW) < 0 ? window : CHOICE_WINDOW;
    return new Schedule(0, WarmUp.Length.exactly(0), choiceRounds, warmUp, shorter);
  }
}
