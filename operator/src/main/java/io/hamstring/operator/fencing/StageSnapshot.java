package io.hamstring.operator.fencing;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.names.Incarnation.GroupInstanceId;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.telemetry.GroupMembers.GroupMember;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.WorkerObservation;
import io.hamstring.operator.telemetry.WorkerPod;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A stage at one moment: its pods and the last poll of Kafka and the workers. The pods are read
 * after the group.
 *
 * @param pods the pods in the informer's cache by name, including terminating ones
 * @param unlistedPods names of living pods that the informer does not have, such as one that lost
 *     its labels
 */
public record StageSnapshot(
    StageFencingConfig stage,
    Map<String, WorkerPod> pods,
    Set<String> unlistedPods,
    StageObservation observation) {

  /** A group member whose id has the form of this stage's workers. */
  record WorkerMember(GroupMember member, String pod, long restart) {}

  Instant at() {
    return observation.at();
  }

  /** The group members that can be workers of this stage; the group may have others. */
  List<WorkerMember> workerMembers() {
    return observation.group().members().stream().flatMap(one -> workerOf(one).stream()).toList();
  }

  Optional<WorkerMember> workerOf(GroupMember member) {
    return GroupInstanceId.of(member.instanceId())
        .filter(id -> id.namespace().equals(stage.key().pipeline().namespace()))
        .filter(id -> id.pod().startsWith(stage.podPrefix()))
        .map(id -> new WorkerMember(member, id.pod(), id.restart()));
  }

  /** Why a container start is certainly dead; empty if it may live. */
  Optional<FencingCause> causeOfDeath(String podName, long restart) {
    var pod = pods.get(podName);
    if (pod != null && restart <= pod.lastDeadRestart()) {
      return Optional.of(FencingCause.TERMINATED);
    }
    return reportOf(podName)
        .filter(report -> report.restart() > restart)
        .map(successor -> FencingCause.GHOST);
  }

  /**
   * Dead workers that are still members of the group or have an open transaction. They are found
   * from the group and the pods alone, so a restarted operator finds them again. A worker with the
   * cause {@link FencingCause#POD_GONE} is only dead if the API server does not know its pod
   * either.
   */
  public Set<DeadWorker> deadWorkers() {
    var dead = new HashSet<DeadWorker>();
    workerMembers().forEach(one -> addIfDead(one.pod(), one.restart(), dead));
    observation.transactions().longOpenTransactionalIds().stream()
        .flatMap(id -> Incarnation.ofTransactionalId(id).stream())
        .forEach(one -> addIfDead(one.pod(), one.restart(), dead));
    return dead;
  }

  private void addIfDead(String pod, long restart, Set<DeadWorker> dead) {
    var cause =
        pods.containsKey(pod) ? causeOfDeath(pod, restart) : Optional.of(FencingCause.POD_GONE);
    cause.ifPresent(why -> dead.add(new DeadWorker(stage.key(), pod, restart, why)));
  }

  /** The report that a worker sent in this poll. */
  Optional<WorkerReport> reportOf(String pod) {
    return observation.workers().stream()
        .filter(worker -> worker.pod().equals(pod) && worker.hasNewReport())
        .map(WorkerObservation::report)
        .findFirst();
  }

  /**
   * The workers that answer themselves, not through a proxy. If this poll had no time to ask a
   * worker, its earlier answer counts.
   */
  public Map<ReachableWorker, InetSocketAddress> directlyReachable() {
    var pipeline = stage.key().pipeline();
    var workers = new HashMap<ReachableWorker, InetSocketAddress>();
    for (var worker : observation.workers()) {
      var pod = pods.get(worker.pod());
      boolean answers = worker.wasPolled() ? worker.hasNewReport() : worker.report() != null;
      if (answers && pod != null && pod.reportUri() != null && !pod.hasProxy()) {
        var uri = URI.create(pod.reportUri());
        var incarnation =
            new Incarnation(
                pipeline.namespace(),
                pipeline.name(),
                stage.key().stage(),
                pod.name(),
                worker.report().restart());
        workers.put(
            new ReachableWorker(pod.uid(), incarnation),
            new InetSocketAddress(uri.getHost(), uri.getPort()));
      }
    }
    return workers;
  }

  /** Whether the poll had time to ask the worker. */
  boolean wasPolled(String pod) {
    return observation.workers().stream()
        .anyMatch(worker -> worker.pod().equals(pod) && worker.wasPolled());
  }

  /** The pods that ran when the poll began and whose containers still run. */
  Set<String> runningPods() {
    return observation.workers().stream()
        .filter(WorkerObservation::isRunning)
        .map(WorkerObservation::pod)
        .filter(pod -> pods.containsKey(pod) && pods.get(pod).isRunning())
        .collect(Collectors.toSet());
  }
}
