package io.hamstring.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Runs one candidate after another, in an order that is reversed after each round.
 *
 * @param out receives the summary of each run
 * @param speed higher is better
 */
record RoundRunner<R>(
    String workload, PrintStream out, ToDoubleFunction<R> speed, Function<R, String> summary) {

  /** One run of a candidate. */
  interface Run<R> {
    R measure(Duration window) throws IOException;
  }

  record Entry<R>(String name, Run<R> run) {}

  /** Returns the runs of each round after the warm-up. */
  List<List<R>> run(List<Entry<R>> entries, Schedule schedule) throws IOException {
    return run(entries, schedule, "");
  }

  /** Returns the runs of each round after the warm-up, and prints a note after each result. */
  List<List<R>> run(List<Entry<R>> entries, Schedule schedule, String note) throws IOException {
    var order = new ArrayList<>(entries);
    var warmUp = new WarmUp(schedule.warmUpRounds());
    var rounds = new ArrayList<List<R>>();
    while (rounds.size() < schedule.rounds()) {
      long startedAt = System.nanoTime();
      long compiledBefore = compilingNanos();
      var runs = round(order, schedule.window(), warmUp.isOver() ? note : " (warm-up)");
      if (warmUp.isOver()) {
        rounds.add(List.copyOf(runs.values()));
      } else {
        warmUp.roundEnded(
            runs.entrySet().stream()
                .collect(
                    Collectors.toMap(
                        Map.Entry::getKey, run -> speed.applyAsDouble(run.getValue()))),
            (double) (compilingNanos() - compiledBefore) / (System.nanoTime() - startedAt));
      }
      // Reverse the order, so that drift in the machine's speed favors no candidate. Unlike
      // shuffling, this keeps the same candidates next to each other.
      Collections.reverse(order);
    }
    return rounds;
  }

  private static long compilingNanos() {
    return Duration.ofMillis(ManagementFactory.getCompilationMXBean().getTotalCompilationTime())
        .toNanos();
  }

  private Map<String, R> round(List<Entry<R>> order, Duration window, String note)
      throws IOException {
    var runs = new LinkedHashMap<String, R>();
    for (var entry : order) {
      try {
        runs.put(entry.name(), entry.run().measure(window));
      } catch (IllegalStateException failed) {
        throw new IllegalStateException(
            workload + ", " + entry.name() + ": " + failed.getMessage(), failed.getCause());
      }
      var text = summary.apply(runs.get(entry.name()));
      out.printf(Locale.ROOT, "%-10s %-28s %s%s%n", workload, entry.name(), text, note);
    }
    return runs;
  }
}
