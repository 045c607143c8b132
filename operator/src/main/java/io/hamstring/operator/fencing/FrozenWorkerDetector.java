package io.hamstring.operator.fencing;

import io.hamstring.operator.fencing.GroupProgress.Offsets;
import io.hamstring.operator.fencing.StageSnapshot.WorkerMember;
import io.hamstring.operator.telemetry.Partition;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the workers of one stage that are frozen or cut off. That needs two witnesses: the worker
 * does not answer while another one does, and Kafka has no commit of it although {@linkplain
 * PendingWork work is pending}. A worker that reports the loss of Kafka is the first witness
 * itself.
 *
 * <p>Fencing a healthy worker loses no record but costs time. So at most half of a stage's workers
 * are fenced within one session timeout, never the only worker, and none twice without an answer in
 * between.
 *
 * <p>During a rebalance, the partitions come from the worker's last report, because a classic group
 * then lists none. A worker that reports the loss of Kafka gives way only if another one commits
 * and has had no recovery for a minute: after a broker restart, workers come back one after
 * another. A worker without answers from Kafka is still a witness, because it may only wait for the
 * rebalance that the frozen member blocks.
 */
public final class FrozenWorkerDetector {

  private final Map<String, Suspicion> suspicions = new HashMap<>();
  private final UnresponsiveTimeouts patience = new UnresponsiveTimeouts();
  private final Map<DeadWorker, Instant> fencedAt = new HashMap<>();

  /** Takes over the result of a poll, and returns the pods that give a reason for suspicion. */
  public List<String> onPolled(StageSnapshot snapshot) {
    patience.onPolled(snapshot);
    return snapshot.runningPods().stream()
        .filter(snapshot::wasPolled)
        .filter(pod -> snapshot.reportOf(pod).map(Suspicion::missesKafka).orElse(true))
        .sorted()
        .toList();
  }

  /** Begins to collect evidence; empty if that has begun already, or can lead to nothing. */
  public Optional<Suspicion> suspect(StageSnapshot snapshot, String pod) {
    var hasLostKafka = missesKafka(snapshot, pod);
    var others =
        witnesses(snapshot).stream()
            .filter(other -> !other.equals(pod) && !(hasLostKafka && missesKafka(snapshot, other)));
    if (suspicions.containsKey(pod) || patience.isLeftToKafka(pod) || others.findAny().isEmpty()) {
      return Optional.empty();
    }
    var suspicion =
        snapshot.workerMembers().stream()
            .filter(member -> member.pod().equals(pod))
            .map(WorkerMember::restart)
            .max(Comparator.naturalOrder())
            .map(restart -> new Suspicion(pod, restart, hasLostKafka));
    suspicion.ifPresent(begun -> suspicions.put(pod, begun));
    return suspicion;
  }

  private static boolean missesKafka(StageSnapshot snapshot, String pod) {
    return snapshot.reportOf(pod).filter(Suspicion::missesKafka).isPresent();
  }

  /** The pods that have answered the last poll, reach Kafka and are not suspected. */
  public List<String> witnesses(StageSnapshot snapshot) {
    return snapshot.runningPods().stream()
        .filter(pod -> !snapshot.reportOf(pod).map(Suspicion::reportsLostKafka).orElse(true))
        .filter(pod -> !suspicions.containsKey(pod))
        .sorted()
        .toList();
  }

  /** Whether the suspicion needs further checks. */
  public boolean isOpen(Suspicion suspicion) {
    return suspicions.get(suspicion.pod()) == suspicion;
  }

  /** The worker has answered, so it is no longer suspected. */
  public void onAnswer(String pod) {
    Optional.ofNullable(suspicions.get(pod)).ifPresent(this::end);
  }

  /** Does nothing if the suspicion has ended already. */
  public void end(Suspicion suspicion) {
    if (suspicions.remove(suspicion.pod(), suspicion)) {
      patience.remember(suspicion);
    }
  }

  /** No other worker or no broker has answered in this check. */
  public void onInconclusiveCheck(StageSnapshot snapshot, Suspicion suspicion) {
    suspicion.onInconclusiveCheck();
    if (isOutdated(snapshot, suspicion)) {
      end(suspicion);
    }
  }

  /** Another worker and Kafka have answered in this check. Returns the worker to fence now. */
  public Optional<DeadWorker> onCheck(
      StageSnapshot snapshot, Suspicion suspicion, GroupProgress progress) {
    if (!isOpen(suspicion)) {
      return Optional.empty();
    }
    var assigned =
        progress.assignments().get(snapshot.instanceId(suspicion.pod(), suspicion.restart()));
    if (assigned == null || isOutdated(snapshot, suspicion)) {
      end(suspicion);
      return Optional.empty();
    }
    var offsets = new HashMap<>(progress.offsets());
    // During a rebalance, a classic group lists its members without their partitions.
    offsets.keySet().removeIf(partition -> !assigned.isEmpty() && !assigned.contains(partition));
    if (isStale(snapshot, offsets)) {
      suspicion.onInconclusiveCheck();
      return Optional.empty();
    }
    var pending = new PendingWork(snapshot, suspicion.pod(), offsets.keySet(), progress);
    suspicion.onCheck(offsets, progress.times(), pending.partitions(), snapshot.at());
    if (suspicion.hasCommitted()) {
      end(suspicion);
      return Optional.empty();
    }
    var worker =
        cause(snapshot, suspicion)
            .filter(
                cause ->
                    hasWaitedEnough(snapshot, suspicion) && mayFence(snapshot, suspicion.pod()))
            .map(
                cause ->
                    new DeadWorker(
                        snapshot.stage().key(), suspicion.pod(), suspicion.restart(), cause));
    worker.ifPresent(
        fenced -> {
          fencedAt.put(fenced, snapshot.at());
          patience.onFenced(fenced.pod());
        });
    return worker;
  }

  /** A former coordinator misses the commits that the latest poll has verified. */
  private static boolean isStale(StageSnapshot snapshot, Map<Partition, Offsets> offsets) {
    return offsets.entrySet().stream()
        .anyMatch(one -> one.getValue().committed() < snapshot.committedIn(one.getKey()));
  }

  /** The worker was not fenced after all. If it is still frozen, the next check finds it again. */
  public void onFencingFailed(DeadWorker worker) {
    fencedAt.remove(worker);
    patience.onFencingFailed(worker.pod());
  }

  /** A worker that is still a member after a session timeout sends heartbeats to Kafka. */
  private boolean isOutdated(StageSnapshot snapshot, Suspicion suspicion) {
    var pod = suspicion.pod();
    var limit = snapshot.stage().sessionTimeout().plus(patience.forAnswer(snapshot, suspicion));
    return !snapshot.runningPods().contains(pod)
        || snapshot.causeOfDeath(pod, suspicion.restart()).isPresent()
        || suspicion.age().compareTo(limit) >= 0;
  }

  private boolean hasWaitedEnough(StageSnapshot snapshot, Suspicion suspicion) {
    return suspicion.silence().compareTo(patience.forAnswer(snapshot, suspicion)) >= 0
        && suspicion.stall().compareTo(patience.forCommit(snapshot, suspicion)) >= 0;
  }

  /** Empty while the settings ask for the kubelet's confirmation, and it has not given it. */
  private static Optional<FencingCause> cause(StageSnapshot snapshot, Suspicion suspicion) {
    var pod = snapshot.pods().get(suspicion.pod());
    if (pod.containerReady() && !snapshot.stage().settings().lostNodes()) {
      return Optional.empty();
    }
    if (suspicion.hasLostKafka()) {
      return Optional.of(FencingCause.LOST_KAFKA);
    }
    // The control plane marks the pods of a lost node as not ready, but not their containers.
    return Optional.of(
        pod.containerReady() && !pod.ready() ? FencingCause.LOST_NODE : FencingCause.FROZEN);
  }

  private boolean mayFence(StageSnapshot snapshot, String pod) {
    var fenced = recentlyFenced(snapshot);
    return !patience.isLeftToKafka(pod)
        && !fenced.contains(pod)
        && fenced.size() < snapshot.runningPods().size() / 2;
  }

  /**
   * Workers fenced within the last session timeout, and workers that look as if an earlier operator
   * had fenced them.
   */
  private Set<String> recentlyFenced(StageSnapshot snapshot) {
    var sessionTimeout = snapshot.stage().sessionTimeout();
    fencedAt.values().removeIf(at -> !snapshot.at().isBefore(at.plus(sessionTimeout)));
    var fenced = new HashSet<String>();
    fencedAt.keySet().forEach(worker -> fenced.add(worker.pod()));
    var members =
        snapshot.workerMembers().stream().map(WorkerMember::pod).collect(Collectors.toSet());
    snapshot.runningPods().stream()
        .filter(pod -> snapshot.reportOf(pod).isEmpty())
        .filter(pod -> !members.contains(pod) && !snapshot.pods().get(pod).containerReady())
        .forEach(fenced::add);
    return fenced;
  }
}
