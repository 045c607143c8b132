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
 * Decides how long each worker of a stage is allowed to be unresponsive before it is fenced. The
 * timeout is the stage's {@code unresponsiveAfter} setting. It is doubled until a report shows that
 * the worker has started.
 *
 * <p>An absence is a period in which a worker was unresponsive and after which it recovered. A
 * recent absence raises the worker's timeout to twice its length, up to {@link #MAX_FACTOR} times
 * {@code unresponsiveAfter}. An absence that exceeds this maximum, for example on a lost node, is
 * ignored.
 */
final class UnresponsiveTimeouts {

  private static final int MAX_FACTOR = 4;
  private static final Duration ABSENCE_RETENTION = Duration.ofMinutes(10);

  /**
   * How long a new worker without a commit counts as starting. In this time it loads classes and
   * state, and needs the most CPU time.
   */
  private static final Duration START_TIME = Duration.ofMinutes(1);

  /**
   * The absence recorded for a worker that keeps committing but does not respond to the operator.
   * It exceeds every timeout.
   */
  private static final Duration ENDLESS = Duration.ofDays(1);

  private record Absence(Duration length, Instant at) {}

  private final Map<String, Absence> longestAbsences = new HashMap<>();

  /** For each pod that is not responding, the time of the first poll that it missed. */
  private final Map<String, Instant> awaySince = new HashMap<>();

  /**
   * The pods that the operator does not fence until they respond again. Only Kafka's session
   * timeout removes them from the group.
   */
  private final Set<String> leftToKafka = new HashSet<>();

  /**
   * Records how long a worker was unresponsive, after the suspicion against it has ended. A worker
   * that committed in the meantime is cut off only from the operator, so it is left to Kafka's
   * session timeout.
   */
  void remember(Suspicion ended) {
    if (ended.hasCommitted()) {
      leftToKafka.add(ended.pod());
    }
    var absence = new Absence(ended.hasCommitted() ? ENDLESS : ended.silence(), ended.checkedAt());
    longestAbsences.merge(
        ended.pod(), absence, (old, now) -> old.length().compareTo(now.length()) > 0 ? old : now);
  }

  /**
   * Prevents this pod from being fenced again until it responds to the operator. A worker that
   * rejoins the group but still does not respond is running, so fencing it again would not help.
   */
  void onFenced(String pod) {
    leftToKafka.add(pod);
  }

  void onFencingFailed(String pod) {
    leftToKafka.remove(pod);
  }

  void onPolled(StageSnapshot snapshot) {
    longestAbsences
        .values()
        .removeIf(absence -> absence.at().plus(ABSENCE_RETENTION).isBefore(snapshot.at()));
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
              pod, (_, absence) -> absence.length().equals(ENDLESS) ? absence : null);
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

  /** How long the suspected worker is allowed to be unresponsive before it is fenced. */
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
   * How long the suspected worker's records may wait without a commit. The timeout is half of
   * {@link #forAnswer}, but at least twice the highest p99 batch time. The batch times of all
   * workers count, because the suspected worker's own report may be outdated.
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
