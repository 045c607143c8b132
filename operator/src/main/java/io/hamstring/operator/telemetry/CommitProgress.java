package io.hamstring.operator.telemetry;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * The committed offsets of a consumer group, and since when it has not committed. Immutable.
 *
 * @param committed the last known committed offset of each partition; 0 if nothing was committed
 * @param stalledSince since when each partition with waiting records has had no commit
 * @param noCommitSince since when records have waited and nothing was committed, or null
 * @param committedBeforeRestart the sum of the committed offsets before the operator restarted,
 *     until the next complete poll; or null
 */
record CommitProgress(
    Map<Partition, Long> committed,
    Map<Partition, Instant> stalledSince,
    Instant noCommitSince,
    Long committedBeforeRestart) {

  CommitProgress {
    committed = Map.copyOf(committed);
    stalledSince = Map.copyOf(stalledSince);
  }

  static CommitProgress of(PersistedWindow memory) {
    return new CommitProgress(Map.of(), Map.of(), memory.noCommitSince(), memory.committedSum());
  }

  CommitProgress plus(StageObservation observation) {
    var latest = latestCommitted(observation);
    return new CommitProgress(
        latest,
        nextStalledSince(observation, latest),
        nextNoCommitSince(observation, latest),
        knowsAllOffsets(observation) ? null : committedBeforeRestart);
  }

  CommitProgress withoutWorkers() {
    return new CommitProgress(committed, Map.of(), null, null);
  }

  /** The sum of the committed offsets for the next operator; null if the group commits normally. */
  Long committedSumToPersist() {
    if (noCommitSince == null) {
      return null;
    }
    return committedBeforeRestart == null ? Long.valueOf(sum(committed)) : committedBeforeRestart;
  }

  private Map<Partition, Long> latestCommitted(StageObservation observation) {
    var latest = new HashMap<>(committed);
    observation
        .partitions()
        .forEach(
            (partition, offsets) -> {
              if (offsets.committed().toOptional().orElse(-1) >= 0) {
                latest.put(partition, offsets.committed().value());
              } else if (offsets.committed().isKnown()) {
                // An offset that vanishes is no commit.
                latest.putIfAbsent(partition, 0L);
              }
            });
    return latest;
  }

  private Map<Partition, Instant> nextStalledSince(
      StageObservation observation, Map<Partition, Long> latest) {
    var since = new HashMap<Partition, Instant>();
    for (var partition : observation.partitions().keySet()) {
      var lag = observation.lagOf(partition);
      var before = stalledSince.get(partition);
      if (!lag.isKnown() && before != null) {
        since.put(partition, before);
      } else if (lag.isKnown() && lag.value() > 0) {
        var isStalled = before != null && latest.get(partition).equals(committed.get(partition));
        since.put(partition, isStalled ? before : observation.at());
      }
    }
    return since;
  }

  private Instant nextNoCommitSince(StageObservation observation, Map<Partition, Long> latest) {
    var lag = observation.lag();
    if (lag.isComplete() && lag.total().value() == 0) {
      return null;
    }
    if (noCommitSince != null) {
      return hasNewCommits(observation, latest) ? observation.at() : noCommitSince;
    }
    return lag.total().isKnown() && lag.total().value() > 0 ? observation.at() : null;
  }

  private boolean hasNewCommits(StageObservation observation, Map<Partition, Long> latest) {
    return committedBeforeRestart != null
            && knowsAllOffsets(observation)
            && committedBeforeRestart != sum(latest)
        || committed.keySet().stream()
            .anyMatch(partition -> !committed.get(partition).equals(latest.get(partition)));
  }

  private static boolean knowsAllOffsets(StageObservation observation) {
    return !observation.partitions().isEmpty()
        && observation.partitions().values().stream().allMatch(one -> one.committed().isKnown());
  }

  private static long sum(Map<Partition, Long> offsets) {
    return offsets.values().stream().mapToLong(Long::longValue).sum();
  }
}
