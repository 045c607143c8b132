package io.hamstring.e2e.drill;

import io.hamstring.e2e.drill.DrillRun.Result;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;

/**
 * The median and the worst value of each figure over all runs of a drill.
 *
 * @param interruptionByReturnSeconds null if the dead worker did not start again
 */
record DrillSummary(
    Figure takeoverSeconds, Figure interruptionSeconds, Figure interruptionByReturnSeconds) {

  /** Both values are seconds. A value is null if the partitions were never taken over. */
  record Figure(Double median, Double worst) {

    private static Figure of(Collection<Result> runs, Function<Result, Double> figure) {
      var sorted =
          runs.stream()
              .map(figure)
              .mapToDouble(seconds -> Objects.requireNonNullElse(seconds, Double.POSITIVE_INFINITY))
              .sorted()
              .toArray();
      double median = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
      return new Figure(finiteOrNull(median), finiteOrNull(sorted[sorted.length - 1]));
    }

    private static Double finiteOrNull(double seconds) {
      return Double.isFinite(seconds) ? seconds : null;
    }

    private static String format(Double seconds) {
      return seconds == null ? "never" : String.format(Locale.ROOT, "%.2f s", seconds);
    }

    @Override
    public String toString() {
      return "median " + format(median) + ", worst " + format(worst);
    }
  }

  /** Summarizes at least one run. */
  static DrillSummary of(Collection<Result> runs) {
    boolean returned = runs.stream().allMatch(run -> run.interruptionByReturnSeconds() != null);
    return new DrillSummary(
        Figure.of(runs, Result::takeoverSeconds),
        Figure.of(runs, Result::interruptionSeconds),
        returned ? Figure.of(runs, Result::interruptionByReturnSeconds) : null);
  }

  List<String> lines() {
    var lines = new ArrayList<String>();
    lines.add("takeover: " + takeoverSeconds);
    lines.add("interruption: " + interruptionSeconds);
    if (interruptionByReturnSeconds != null) {
      lines.add("interruption by the return: " + interruptionByReturnSeconds);
    }
    return lines;
  }
}
