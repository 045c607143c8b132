package io.hamstring.bench;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * The statistics of a workload's runs. A value that was not measured is NaN.
 *
 * @param rounds the runs of each round
 * @param candidateOf the name of a run's candidate
 */
record Rounds<R>(List<List<R>> rounds, Function<R, String> candidateOf) {

  List<String> candidates() {
    return rounds.stream().flatMap(List::stream).map(candidateOf).distinct().toList();
  }

  DoubleStream values(String candidate, ToDoubleFunction<R> value) {
    return rounds.stream().flatMap(round -> runs(round, candidate)).mapToDouble(value);
  }

  double median(String candidate, ToDoubleFunction<R> value) {
    return Estimate.of(values(candidate, value)).median();
  }

  /** The value of a candidate divided by that of another in the same round. */
  Estimate ratio(String candidate, String other, ToDoubleFunction<R> value) {
    return Estimate.of(
        rounds.stream()
            .mapToDouble(round -> value(round, candidate, value) / value(round, other, value)));
  }

  /**
   * The candidate with the highest median {@code score}, among those whose names begin with {@code
   * prefix}.
   */
  Optional<String> best(String prefix, ToDoubleFunction<R> score) {
    return candidates().stream()
        .filter(name -> name.startsWith(prefix))
        .max(Comparator.comparingDouble(name -> median(name, score)));
  }

  private Stream<R> runs(List<R> round, String candidate) {
    return round.stream().filter(run -> candidateOf.apply(run).equals(candidate));
  }

  private double value(List<R> round, String candidate, ToDoubleFunction<R> value) {
    return runs(round, candidate).mapToDouble(value).findFirst().orElse(Double.NaN);
  }
}
