package io.hamstring.bench.time;

import io.hamstring.bench.time.TimerStage.Language;
import io.hamstring.stage.TimerProcessor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A running {@link SortedChain} whose output is read by the same timer job in each language. */
record TimerChain(SortedChain sorted, List<TimerStage> stages) implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /**
   * Starts one worker per stage.
   *
   * @param testbed creates the timer stages, and so determines their heap
   */
  static TimerChain start(
      Testbed testbed,
      SortedChain sorted,
      Class<? extends TimerProcessor> job,
      Map<String, Object> config)
      throws IOException {
    var chain = new TimerChain(sorted, new ArrayList<>());
    try {
      sorted.repartition().start(1);
      sorted.sort().start(1);
      for (var language : Language.values()) {
        chain.stages.add(TimerStage.start(testbed, sorted.sort(), language, job, config));
      }
      return chain;
    } catch (IOException | RuntimeException failure) {
      chain.close();
      throw failure;
    }
  }

  private Stream<StageWorkers> workers() {
    return Stream.concat(
        Stream.of(sorted.repartition(), sorted.sort()), stages.stream().map(TimerStage::workers));
  }

  /** Waits until each stage has this number of partitions of each of its input topics. */
  void awaitPartitions(int perTopic) {
    workers().forEach(stage -> stage.awaitPartitions(perTopic * stage.inputs().size()));
  }

  /** Whether each timer stage has committed all its records and timers before this time. */
  boolean hasReached(long time) {
    return stages.stream().allMatch(stage -> stage.hasReached(time));
  }

  /** Waits for a condition. Fails if a worker exits, or with all reports after ten minutes. */
  void await(String what, BooleanSupplier condition) {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      workers().forEach(StageWorkers::requireAlive);
      if (System.nanoTime() - start > TIMEOUT.toNanos()) {
        throw new IllegalStateException(
            workers()
                .map(stage -> stage.name() + " reports " + stage.reports())
                .collect(Collectors.joining("\n", "timed out waiting until " + what + "\n", "")));
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  @Override
  public void close() {
    sorted.close();
    stages.forEach(TimerStage::close);
  }
}
