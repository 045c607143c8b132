package io.hamstring.operator.autoscaler;

import io.hamstring.operator.telemetry.BacklogHistory;
import io.hamstring.operator.telemetry.BacklogHistory.Flow;
import io.hamstring.operator.telemetry.Partition;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The partitions that lag because the workers are saturated. In such a partition, the workers keep
 * committing, but a record has been waiting for at least half of {@code window}. Lag alone does not
 * show saturation, because a record also waits for its batch to fill or for a retry.
 */
record Backlog(BacklogHistory history, List<Partition> partitions, Duration window) {

  static Backlog among(Set<Partition> candidates, BacklogHistory history, Duration window) {
    var behind =
        history.partitions().stream()
            .filter(candidates::contains)
            .filter(partition -> history.waitIn(partition).compareTo(window.dividedBy(2)) >= 0)
            .filter(
                partition ->
                    history.flowIn(partition, history.waitIn(partition).dividedBy(2)).processed()
                        > 0)
            .toList();
    return new Backlog(history, behind, window);
  }

  /**
   * Returns the record flow of the whole stage since the backlog began, looking back no further
   * than {@code window}. The result is empty if the lagging partitions committed nothing in that
   * time. It is also empty if their commits have only just begun, for example after a partition was
   * unblocked.
   */
  Optional<Flow> flow() {
    return partitions.stream()
        .map(history::waitIn)
        .max(Duration::compareTo)
        .map(wait -> Collections.min(List.of(wait, window)))
        .filter(time -> processedWithin(_ -> time) > 0)
        .filter(time -> processedWithin(history::waitIn) > processedWithin(_ -> time.dividedBy(2)))
        .map(history::flow);
  }

  private long processedWithin(Function<Partition, Duration> time) {
    return partitions.stream()
        .mapToLong(partition -> history.flowIn(partition, time.apply(partition)).processed())
        .sum();
  }
}
