package io.hamstring.operator.fencing;

import io.hamstring.contract.report.WorkerReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How long each worker of a stage may be unresponsive. That is {@code unresponsiveAfter}, but twice
 * as long until a report shows that it has started, and twice as long as it was recently
 * unresponsive before it came back. An absence that no patience would have outlasted, such as that
 * of a lost node, earns none.
 */
final class Patience {

  private static final int MAX_FACTOR = 4;
  private static final Duration MEMORY = Duration.ofMinutes(10);

  /** Until its first commit, a new worker loads classes and state, and needs the most CPU time. */
  private static final Duration START_TIME = Duration.ofMinutes(1);

  /** Longer than any patience. */
  private static final Duration ENDLESS = Duration.ofDays(1);

  private record Absence(Duration length, Instant at) {}

  private final Map<String, Absence> longestAbsences = new HashMap<>();

  /** The first poll that each pod has missed since its last answer. */
  private final Map<String, Instant> awaySince = new HashMap<>();

  /** Pods whose silence proves nothing until they have answered again. */
  private final Set<String> leftToKafka = new HashSet<>();

  /** A worker that commits without answering is cut off only from the operator. */
  void remember(Suspicion ended) {
    if (ended.hasCommitted()) {
      leftToKafka.add(ended.pod());
    }
    var absence = new Absence(ended.hasCommitted() ? ENDLESS : ended.silence(), ended.checkedAt());
    longestAbsences.merge(
        ended.pod(), absence, (old, now) -> old.length().compareTo(now.length()) > 0 ? old : now);
  }

  /** If the worker is a member again without having answered, it was not frozen. */
  void onFenced(String pod) {
    leftToKafka.add(pod);
  }

  void onFencingFailed(String pod) {
    leftToKafka.remove(pod);
  }

  void onPolled(StageSnapshot snapshot) {
    longestAbsences.values().removeIf(absence -> absence.at().plus(MEMORY).isBefore(snapshot.at()));
    leftToKafka.removeIf(
        pod -> !snapshot.pods().containsKey(pod) || snapshot.reportOf(pod).isPresent());
    forgetLongAbsences(snapshot);
  }

  private void forgetLongAbsences(StageSnapshot snapshot) {
    awaySince.keySet().retainAll(snapshot.pods().keySet());
    for (var pod : snapshot.runningPods()) {
      if (snapshot.reportOf(pod).isPresent()) {
        var since = awaySince.remove(pod);
        if (since != null && since.plus(limit(snapshot)).isBefore(snapshot.at())) {
          longestAbsences.computeIfPresent(
              pod, (same, absence) -> absence.length().equals(ENDLESS) ? absence : null);
        }
      } else if (snapshot.wasPolled(pod)) {
        awaySince.putIfAbsent(pod, snapshot.at());
      }
    }
  }

  private static Duration limit(StageSnapshot snapshot) {
    return snapshot.stage().settings().unresponsiveAfter().multipliedBy(MAX_FACTOR);
  }

  /** Whether only Kafka's session timeout may remove the worker. */
  boolean isLeftToKafka(String pod) {
    return leftToKafka.contains(pod);
  }

  /** How long the worker may give no answer. */
  Duration forAnswer(StageSnapshot snapshot, Suspicion suspicion) {
    var usual = snapshot.stage().settings().unresponsiveAfter();
    var hasStarted =
        snapshot
            .lastReportOf(suspicion.pod())
            .filter(report -> report.restart() >= suspicion.restart() && !isStarting(report))
            .isPresent();
    var absence = Optional.ofNullable(longestAbsences.get(suspicion.pod())).map(Absence::length);
    var wanted =
        Collections.max(
            List.of(
                hasStarted ? usual : usual.multipliedBy(2),
                absence.orElse(Duration.ZERO).multipliedBy(2)));
    return Collections.min(List.of(wanted, limit(snapshot)));
  }

  /**
   * How long its records may wait without a commit, which includes the time for long batches. Its
   * own report may be older than those, so the batches of all workers count.
   */
  Duration forCommit(StageSnapshot snapshot, Suspicion suspicion) {
    var batch =
        snapshot
            .observation()
            .reports()
            .map(report -> report.latencies().batchP99())
            .max(Duration::compareTo);
    return Collections.max(
        List.of(
            forAnswer(snapshot, suspicion).dividedBy(2),
            batch.orElse(Duration.ZERO).multipliedBy(2)));
  }

  private static boolean isStarting(WorkerReport report) {
    return report.counters().recordsIn() == 0
        && report.at().isBefore(report.startedAt().plus(START_TIME));
  }
}
