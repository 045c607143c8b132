package io.hamstring.e2e.drill;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Measures how long partitions make no progress, from the outputs that a read_committed reader
 * receives. All times are seconds since the start of the run. Not thread-safe.
 */
final class TakeoverMeter {

  private static final double STEADY_SECONDS = 3;
  private static final double MAX_OUTPUT_AGE = 1;

  /**
   * The last output of an input partition.
   *
   * @param since when this worker wrote the first of its outputs
   */
  private record LastOutput(String worker, double since, double second) {}

  private final int workers;
  private final int partitions;
  private final Map<Integer, LastOutput> lastOutputs = new HashMap<>();

  /** Partitions of the disturbed worker that no other worker has taken over yet. */
  private final Set<Integer> waiting = new HashSet<>();

  private String victim = "";
  private double faultAt = Double.POSITIVE_INFINITY;
  private double takeover;
  private double interruption;
  private double returnedAt = Double.POSITIVE_INFINITY;
  private double interruptionByReturn;

  /** Expects that {@code workers} workers share {@code partitions} partitions evenly. */
  TakeoverMeter(int workers, int partitions) {
    this.workers = workers;
    this.partitions = partitions;
  }

  /** Adds an output of a worker for a record of an input partition. */
  void add(int partition, String worker, double second) {
    var last = lastOutputs.get(partition);
    boolean victimIsDead = second < returnedAt;
    if (waiting.contains(partition) && !(worker.equals(victim) && victimIsDead)) {
      waiting.remove(partition);
      takeover = Math.max(takeover, second - faultAt);
    } else if (second > faultAt && !waiting.contains(partition)) {
      addInterruption(second - last.second(), second);
    }
    boolean same = last != null && last.worker().equals(worker);
    lastOutputs.put(partition, new LastOutput(worker, same ? last.since() : second, second));
  }

  private void addInterruption(double length, double end) {
    interruption = Math.max(interruption, length);
    if (end >= returnedAt) {
      interruptionByReturn = Math.max(interruptionByReturn, length);
    }
  }

  /** The workers that have partitions now. */
  SortedSet<String> workers() {
    return lastOutputs.values().stream()
        .map(LastOutput::worker)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Whether every worker has had its share of the partitions for a few seconds, and every partition
   * has a recent output.
   */
  boolean isSteady(double now) {
    var shares =
        lastOutputs.values().stream()
            .collect(Collectors.groupingBy(LastOutput::worker, Collectors.counting()));
    return shares.size() == workers
        && shares.values().stream().allMatch(share -> share == partitions / workers)
        && lastOutputs.values().stream()
            .allMatch(
                last ->
                    now - last.since() >= STEADY_SECONDS && now - last.second() < MAX_OUTPUT_AGE);
  }

  /** Starts the measurement. The worker is empty if all are disturbed. */
  void markFault(String worker, double second) {
    victim = worker;
    faultAt = second;
    lastOutputs.forEach(
        (partition, last) -> {
          if (last.worker().equals(worker)) {
            waiting.add(partition);
          }
        });
  }

  /** Notes that the disturbed worker starts again. From now on it counts like any other. */
  void markReturn(double second) {
    returnedAt = second;
  }

  /** Whether other workers have taken over all partitions of the disturbed worker. */
  boolean isTakenOver() {
    return waiting.isEmpty();
  }

  /** From the fault until the last partition was taken over; null if one never was. */
  Double takeover() {
    return isTakenOver() ? takeover : null;
  }

  /** The longest time without output of a partition that had a running worker. */
  double interruption(double now) {
    addCurrentInterruptions(now);
    return interruption;
  }

  /** The same since the disturbed worker started again. */
  double interruptionByReturn(double now) {
    addCurrentInterruptions(now);
    return interruptionByReturn;
  }

  private void addCurrentInterruptions(double now) {
    lastOutputs.forEach(
        (partition, last) -> {
          if (!waiting.contains(partition)) {
            addInterruption(now - last.second(), now);
          }
        });
  }
}
