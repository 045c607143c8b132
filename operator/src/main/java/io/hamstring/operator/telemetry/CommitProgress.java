package io.hamstring.operator.telemetry;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The committed offsets of a consumer group, and since when it has not committed. Immutable.
 *
 * <p>In a sorted chain, the lag of a paced partition does not count as waiting records, while the
 * overdue records in a sort's buffer and overdue timers do. Firing timers counts as committing.
 *
 * @param committed the last known committed offset of each partition; 0 if nothing was committed
 * @param stalledSince since when each partition with waiting records has had no commit
 * @param noCommitSince since when records have waited and nothing was committed, or null
 * @param committedBeforeRestart the sum of the committed offsets before the operator restarted,
 *     until the next complete poll; or null
 * @param deaths how often the worker of each pod has ended lately, if it has
 */
record CommitProgress(
    Map<Partition, Long> committed,
    Map<Partition, Instant> stalledSince,
    Instant noCommitSince,
    Long committedBeforeRestart,
    Map<String, Deaths> deaths) {

  /** Shorter waits are normal, and would change the status at each poll. */
  private static final Duration MIN_PERSISTED_STALL = Duration.ofSeconds(10);

  /** After this time without a death, the kubelet also ends its back-off. */
  private static final Duration STABLE_AFTER = Duration.ofMinutes(10);

  record Deaths(int sinceCommit, int inARow) {
    static final Deaths NONE = new Deaths(0, 0);
  }

  CommitProgress {
    committed = Map.copyOf(committed);
    stalledSince = Map.copyOf(stalledSince);
    deaths = Map.copyOf(deaths);
  }

  static CommitProgress of(PersistedWindow memory) {
    var stall = memory.stall();
    if (stall == null || stall.topic() == null || stall.since() == null) {
      return new CommitProgress(
          Map.of(), Map.of(), memory.noCommitSince(), memory.committedSum(), Map.of());
    }
    var partition = new Partition(stall.topic(), stall.partition());
    return new CommitProgress(
        Map.of(partition, stall.committed()),
        Map.of(partition, stall.since()),
        memory.noCommitSince(),
        memory.committedSum(),
        Map.of());
  }

  /** The oldest stall for the next operator; null if there is none, or the whole stage has it. */
  PersistedWindow.Stall stallToPersist(Instant now) {
    return stalledSince.entrySet().stream()
        .filter(stall -> !stall.getValue().plus(MIN_PERSISTED_STALL).isAfter(now))
        .filter(stall -> noCommitSince == null || stall.getValue().isBefore(noCommitSince))
        .min(Map.Entry.<Partition, Instant>comparingByValue().thenComparing(Map.Entry::getKey))
        .map(
            oldest ->
                new PersistedWindow.Stall(
                    oldest.getKey().topic(),
                    oldest.getKey().number(),
                    committed.get(oldest.getKey()),
                    oldest.getValue()))
        .orElse(null);
  }

  CommitProgress plus(Map<String, WorkerObservation> earlier, StageObservation observation) {
    var latest = latestCommitted(observation);
    var times = TimeReports.in(observation);
    var waiting = new HashSet<>(observation.partitions().keySet());
    waiting.removeIf(partition -> observation.lagOf(partition).toOptional().orElse(0) == 0);
    waiting.removeAll(times.paced());
    var timesBefore = new TimeReports(earlier.values());
    waiting.addAll(times.overdueAfter(timesBefore));
    var firing = times.firingAfter(timesBefore);
    waiting.removeAll(firing);
    boolean hasCommitted = hasNewCommits(observation, latest) || !firing.isEmpty();
    return new CommitProgress(
        latest,
        nextStalledSince(observation, latest, waiting),
        nextNoCommitSince(observation, hasCommitted, waiting),
        knowsAllOffsets(observation) ? null : committedBeforeRestart,
        nextDeaths(earlier, observation, hasCommitted));
  }

  /** If one poll shows a commit and a death, the commit came first. */
  private Map<String, Deaths> nextDeaths(
      Map<String, WorkerObservation> earlier, StageObservation observation, boolean hasCommitted) {
    var next = new HashMap<String, Deaths>();
    for (var worker : observation.workers()) {
      var before = earlier.get(worker.pod());
      var end = worker.lastEnd();
      var known = deathsOf(worker.pod());
      int added = newDeaths(before, end);
      int inARow = before == null ? end.count() : known.inARow() + added;
      boolean isStable = end.at() == null || end.at().plus(STABLE_AFTER).isBefore(observation.at());
      var count =
          new Deaths((hasCommitted ? 0 : known.sinceCommit()) + added, isStable ? 0 : inARow);
      if (!count.equals(Deaths.NONE) && !worker.terminating()) {
        next.put(worker.pod(), count);
      }
    }
    return next;
  }

  /** Of the deaths before a pod's first poll, only the last one has a time. */
  private int newDeaths(WorkerObservation before, ContainerEnd end) {
    if (before != null) {
      return end.crashesSince(before.lastEnd());
    }
    return end.at() != null && noCommitSince != null && end.at().isAfter(noCommitSince) ? 1 : 0;
  }

  Deaths deathsOf(String pod) {
    return deaths.getOrDefault(pod, Deaths.NONE);
  }

  CommitProgress withoutWorkers() {
    return new CommitProgress(committed, Map.of(), null, null, Map.of());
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
      StageObservation observation, Map<Partition, Long> latest, Set<Partition> waiting) {
    if (observation.partitions().isEmpty() && !observation.cluster().isReachable()) {
      return stalledSince;
    }
    var since = new HashMap<Partition, Instant>();
    for (var partition : observation.partitions().keySet()) {
      var lag = observation.lagOf(partition);
      var before = stalledSince.get(partition);
      if (!lag.isKnown() && before != null) {
        since.put(partition, before);
      } else if (lag.isKnown() && waiting.contains(partition)) {
        var isStalled = before != null && latest.get(partition).equals(committed.get(partition));
        since.put(partition, isStalled ? before : observation.at());
      }
    }
    return since;
  }

  private Instant nextNoCommitSince(
      StageObservation observation, boolean hasCommitted, Set<Partition> waiting) {
    var lag = observation.lag();
    if (lag.isComplete() && waiting.isEmpty()) {
      return null;
    }
    if (noCommitSince != null) {
      return hasCommitted ? observation.at() : noCommitSince;
    }
    return lag.total().isKnown() && !waiting.isEmpty() ? observation.at() : null;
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
