package io.hamstring.operator.telemetry;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The event time that a stage of a sorted chain has published in its committed offsets, as of one
 * poll.
 *
 * @param topics the stage's regular inputs
 */
public record PublishedTime(StageObservation poll, List<String> topics) {

  public List<Partition> partitions() {
    return poll.partitions().keySet().stream().filter(one -> topics.contains(one.topic())).toList();
  }

  /** Whether the poll has the committed offsets of all input partitions. */
  public boolean isComplete() {
    var partitions = partitions();
    return partitions.stream().map(Partition::topic).toList().containsAll(topics)
        && partitions.stream().allMatch(one -> poll.partitions().get(one).committed().isKnown());
  }

  /** The time of one partition; empty if it has published none. */
  public Optional<Instant> of(Partition partition) {
    return poll.origins().of(partition).time().stream().mapToObj(Instant::ofEpochMilli).findAny();
  }

  /** The minimum over the partitions; empty unless the time of each one is known. */
  public Optional<Instant> ofStage() {
    var times = partitions().stream().map(this::of).toList();
    return isComplete() && times.stream().allMatch(Optional::isPresent)
        ? times.stream().map(Optional::get).min(Instant::compareTo)
        : Optional.empty();
  }

  /** The partitions that hold the stage's time: those without a time, or else the earliest. */
  public List<Partition> slowest() {
    var time = ofStage();
    return partitions().stream().filter(partition -> of(partition).equals(time)).toList();
  }

  /** How far the stage's time is behind the time of the poll. A worker's clock can be ahead. */
  public Optional<Duration> delay() {
    return ofStage()
        .map(time -> time.isAfter(poll.at()) ? Duration.ZERO : Duration.between(time, poll.at()));
  }
}
