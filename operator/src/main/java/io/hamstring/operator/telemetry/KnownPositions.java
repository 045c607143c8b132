package io.hamstring.operator.telemetry;

import io.hamstring.operator.telemetry.HistoryLoss.Fall;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;

/**
 * The offsets that a stage has reached in one Kafka cluster. Immutable.
 *
 * @param byPlace the offsets by partition name; after an operator restart, a single entry with
 *     their sum
 */
record KnownPositions(Map<String, ReachedOffset> byPlace) {

  static final KnownPositions NONE = new KnownPositions(Map.of());

  private static final String ALL = "all partitions together";

  /** Creates positions of which only the sum is known. {@code sum} may be null. */
  static KnownPositions ofSum(ReachedOffset sum) {
    return sum == null ? NONE : new KnownPositions(Map.of(ALL, sum));
  }

  ReachedOffset sum() {
    return isSum() ? byPlace.get(ALL) : ReachedOffset.sumOf(byPlace.values());
  }

  private boolean isSum() {
    return byPlace.containsKey(ALL);
  }

  /** The poll's positions that have a counterpart in {@link #byPlace}, in partition order. */
  Map<String, GroupPosition> comparableIn(StageObservation poll) {
    var found = positionsIn(poll);
    if (isSum()) {
      return Map.of(ALL, GroupPosition.sumOf(found.values()));
    }
    found.keySet().retainAll(byPlace.keySet());
    return found;
  }

  private static Map<String, GroupPosition> positionsIn(StageObservation poll) {
    var found = new LinkedHashMap<String, GroupPosition>();
    poll.partitions()
        .keySet()
        .forEach(partition -> found.put(partition.toString(), GroupPosition.of(poll, partition)));
    return found;
  }

  /**
   * Returns a {@link Fall} for each position in {@code found} that satisfies {@code condition} when
   * compared with its former offset. {@code number} selects the current offset to report.
   */
  List<Fall> falls(
      Map<String, GroupPosition> found,
      BiPredicate<GroupPosition, ReachedOffset> condition,
      ToLongFunction<GroupPosition> number) {
    return found.entrySet().stream()
        .filter(entry -> condition.test(entry.getValue(), byPlace.get(entry.getKey())))
        .map(
            entry ->
                new Fall(
                    entry.getKey(),
                    byPlace.get(entry.getKey()).offset(),
                    number.applyAsLong(entry.getValue())))
        .toList();
  }

  /**
   * Returns the positions after a poll. A partition keeps its former position if the poll has no
   * log end offset for it, for example while a restored broker starts.
   *
   * @param undecided the {@link #byPlace} keys with a possible loss that is not confirmed yet. They
   *     also keep their former position.
   */
  KnownPositions after(StageObservation poll, Set<String> undecided) {
    var found = positionsIn(poll);
    var mayLackTopics = found.isEmpty() || !poll.topicProblems().isEmpty();
    if (isSum()) {
      var isIncomplete = !GroupPosition.sumOf(found.values()).logEnd().isKnown();
      return isIncomplete || undecided.contains(ALL) ? this : NONE.after(poll, Set.of());
    }
    var next = new LinkedHashMap<>(mayLackTopics ? byPlace : Map.of());
    found.forEach(
        (place, position) -> {
          var stays = undecided.contains(place) || !position.logEnd().isKnown();
          next.put(
              place, stays ? byPlace.getOrDefault(place, position.reached()) : position.reached());
        });
    return new KnownPositions(next);
  }
}
