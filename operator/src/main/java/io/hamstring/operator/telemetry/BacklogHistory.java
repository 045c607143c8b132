package io.hamstring.operator.telemetry;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Samples of a stage's offsets, which show when its unprocessed records arrived. A sample is
 * dropped once all its records are processed, and older samples are spaced further apart. A stage
 * that keeps up therefore has only one or two samples. Immutable.
 */
public final class BacklogHistory {

  static final BacklogHistory EMPTY = new BacklogHistory(List.of(), List.of(), null);

  /** Enough samples to cover more than a day. */
  private static final int MAX_SAMPLES = 100;

  /**
   * Limits how far old samples are thinned out. Dropping a sample must leave a gap of at most a
   * sixth of the next sample's age. For example, samples that are an hour old can be ten minutes
   * apart.
   */
  private static final int RESOLUTION = 6;

  /**
   * The longest gap between two polls that return all offsets. After a longer gap, the arrival
   * times of records are unknown, so the history restarts.
   */
  private static final Duration MAX_GAP = Duration.ofMinutes(2);

  private final List<Partition> partitions;
  private final List<Sample> samples;

  // All records that had arrived by this time have been processed; null if no such time is known.
  private final Instant processedUntil;

  /**
   * The offsets at one poll, in the order of {@link #partitions}. Arrays save memory, because
   * thousands of stages can lag at once.
   */
  private record Sample(Instant at, long[] ends, long[] positions) {}

  /** How many offsets became readable, and how many the stage committed, during {@code time}. */
  public record Flow(long arrived, long processed, Duration time) {

    public boolean hasLagShrunk() {
      return processed > arrived;
    }

    public double arrivedPerSecond() {
      return perSecond(arrived);
    }

    public double processedPerSecond() {
      return perSecond(processed);
    }

    private double perSecond(long offsets) {
      return offsets * 1000.0 / Math.max(1, time.toMillis());
    }

    private Flow plus(Flow other) {
      return new Flow(arrived + other.arrived, processed + other.processed, other.time);
    }
  }

  private BacklogHistory(List<Partition> partitions, List<Sample> samples, Instant processedUntil) {
    this.partitions = partitions;
    this.samples = samples;
    this.processedUntil = processedUntil;
  }

  BacklogHistory plus(StageObservation poll) {
    if (!poll.lag().isComplete()) {
      return this;
    }
    var polled = List.copyOf(poll.partitions().keySet());
    var ends =
        polled.stream()
            .mapToLong(partition -> poll.partitions().get(partition).lastStable().value())
            .toArray();
    var positions =
        IntStream.range(0, ends.length)
            .mapToLong(i -> ends[i] - poll.lagOf(polled.get(i)).value())
            .toArray();
    var sample = new Sample(poll.at(), ends, positions);
    if (!polled.equals(partitions)
        || isAnyAbove(newest().positions, positions)
        || newest().at.plus(MAX_GAP).isBefore(poll.at())) {
      return new BacklogHistory(polled, List.of(sample), null);
    }
    var processed =
        samples.stream()
            .filter(earlier -> !isAnyAbove(earlier.ends, positions))
            .map(Sample::at)
            .max(Comparator.naturalOrder())
            .orElse(processedUntil);
    var kept = new ArrayList<>(samples);
    kept.removeIf(earlier -> !isAnyAbove(earlier.ends, positions));
    kept.add(sample);
    return new BacklogHistory(polled, thinned(kept, poll.at()), processed);
  }

  private static boolean isAnyAbove(long[] offsets, long[] others) {
    return IntStream.range(0, offsets.length).anyMatch(i -> offsets[i] > others[i]);
  }

  private static List<Sample> thinned(List<Sample> all, Instant now) {
    var kept = new ArrayList<>(all);
    for (int i = kept.size() - 2; i > 0; i--) {
      var next = kept.get(i + 1).at;
      var gap = Duration.between(kept.get(i - 1).at, next);
      if (gap.multipliedBy(RESOLUTION).compareTo(Duration.between(next, now)) <= 0) {
        kept.remove(i);
      }
    }
    return List.copyOf(kept.subList(Math.max(0, kept.size() - MAX_SAMPLES), kept.size()));
  }

  private Sample newest() {
    return samples.getLast();
  }

  /** The sampled partitions, sorted. The other methods accept only these. */
  public List<Partition> partitions() {
    return partitions;
  }

  /** A lower bound on how long the partition's oldest unprocessed record has waited. */
  public Duration waitIn(Partition partition) {
    return Duration.between(firstSeen(partition).orElse(newest().at), newest().at);
  }

  /**
   * Whether the samples prove that no unprocessed record is older than {@code wait}. Records that
   * arrived since the previous poll never count as too old.
   */
  public boolean hasCaughtUp(Duration wait) {
    if (samples.isEmpty()) {
      return false;
    }
    return !isAnyAbove(newest().ends, newest().positions)
        || processedUntil != null
            && (samples.size() == 1 || !processedUntil.plus(wait).isBefore(newest().at));
  }

  private Optional<Instant> firstSeen(Partition partition) {
    int index = Collections.binarySearch(partitions, partition);
    return samples.stream()
        .filter(sample -> sample.ends[index] > newest().positions[index])
        .map(Sample::at)
        .findFirst();
  }

  /**
   * The partition's flow since the newest sample that is at least {@code time} old, or since the
   * oldest sample if there is none.
   */
  public Flow flowIn(Partition partition, Duration time) {
    int index = Collections.binarySearch(partitions, partition);
    var last = newest();
    var start = last.at.minus(time);
    var first =
        samples.stream()
            .filter(sample -> !sample.at.isAfter(start))
            .reduce(samples.getFirst(), (_, later) -> later);
    return new Flow(
        last.ends[index] - first.ends[index],
        last.positions[index] - first.positions[index],
        Duration.between(first.at, last.at));
  }

  /** The sum of {@link #flowIn} over all partitions. */
  public Flow flow(Duration time) {
    return partitions.stream()
        .map(partition -> flowIn(partition, time))
        .reduce(new Flow(0, 0, time), Flow::plus);
  }
}
