package io.hamstring.operator.fencing;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.names.Incarnation.GroupInstanceId;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.telemetry.GroupMembers.GroupMember;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.WorkerObservation;
import io.hamstring.operator.telemetry.WorkerPod;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A stage at one moment: its pods and the last poll of Kafka and the workers. The pods are read
 * after the group.
 *
 * @param pods the pods in the informer's cache by name, including terminating ones
 * @param unlistedPods names of living pods that the informer does not have, such as one that lost
 *     its labels
 * @param rememberedPods names of pods that the stage has had in this Kubernetes cluster
 */
public record StageSnapshot(
    StageFencingConfig stage,
    Map<String, WorkerPod> pods,
    Set<String> unlistedPods,
    Set<String> rememberedPods,
    StageObservation observation) {

  /** A group member whose pod is one of this stage, or has such a name. */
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
        .filter(id -> isOwn(id.pod()) || id.pod().startsWith(stage.podPrefix()))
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

  /** Whether the pod is known to be or to have been a worker in this Kubernetes cluster. */
  boolean isOwn(String pod) {
    return pods.containsKey(pod) || rememberedPods.contains(pod);
  }

  /**
   * Our dead workers that are still members of the group or have an open transaction. A worker with
   * the cause {@link FencingCause#POD_GONE} is only dead if the API server does not know its pod
   * either.
   */
  public Set<DeadWorker> deadWorkers() {
    return workersInKafka()
        .filter(worker -> isOwn(worker.pod()))
        .flatMap(worker -> ifDead(worker.pod(), worker.restart()).stream())
        .collect(Collectors.toSet());
  }

  private Optional<DeadWorker> ifDead(String pod, long restart) {
    var cause =
        pods.containsKey(pod) ? causeOfDeath(pod, restart) : Optional.of(FencingCause.POD_GONE);
    return cause.map(why -> new DeadWorker(stage.key(), pod, restart, why));
  }

  /** The members that a user has asked to remove. */
  public List<DeadWorker> requestedRemovals() {
    return workerMembers().stream()
        .filter(one -> stage.settings().membersToRemove().contains(one.member().instanceId()))
        .map(one -> new DeadWorker(stage.key(), one.pod(), one.restart(), FencingCause.REQUESTED))
        .toList();
  }

  /** The pods that have a member in the group or a transaction that has been open for long. */
  Set<String> podsInKafka() {
    return workersInKafka().map(GroupInstanceId::pod).collect(Collectors.toSet());
  }

  private Stream<GroupInstanceId> workersInKafka() {
    var namespace = stage.key().pipeline().namespace();
    return Stream.concat(
        workerMembers().stream()
            .map(one -> new GroupInstanceId(namespace, one.pod(), one.restart())),
        observation.transactions().longOpenTransactionalIds().stream()
            .flatMap(id -> Incarnation.ofTransactionalId(id).stream())
            .map(one -> new GroupInstanceId(namespace, one.pod(), one.restart())));
  }

  /** The report that a worker sent in this poll. */
  Optional<WorkerReport> reportOf(String pod) {
    return observation.workers().stream()
        .filter(worker -> worker.pod().equals(pod) && worker.hasNewReport())
        .map(WorkerObservation::report)
        .findFirst();
  }

  /** The latest report of a worker, which may be from an earlier poll. */
  Optional<WorkerReport> lastReportOf(String pod) {
    return observation.workers().stream()
        .filter(worker -> worker.pod().equals(pod) && worker.report() != null)
        .map(WorkerObservation::report)
        .findFirst();
  }

  /**
   * The input partitions that the group or the worker's latest report assigns to a pod. A poll that
   * has asked a lost broker knows no partition, and so rules none out.
   */
  public Set<Partition> partitionsOf(String pod) {
    var existing = observation.partitions().keySet();
    return Stream.concat(
            workerMembers().stream()
                .filter(worker -> worker.pod().equals(pod))
                .flatMap(worker -> worker.member().assignedPartitions().stream()),
            lastReportOf(pod).stream()
                .flatMap(report -> report.partitions().stream())
                .map(Partition::of))
        .filter(partition -> existing.isEmpty() || existing.contains(partition))
        .collect(Collectors.toSet());
  }

  /** The first offset in the log; 0 if it is unknown. */
  long logStartOf(Partition partition) {
    var offsets = observation.partitions().get(partition);
    return offsets == null ? 0 : offsets.logStart().toOptional().orElse(0);
  }

  /** The committed offset; -1 if there is none, or it is unknown. */
  long committedIn(Partition partition) {
    var offsets = observation.partitions().get(partition);
    return offsets == null ? -1 : offsets.committed().toOptional().orElse(-1);
  }

  String instanceId(String pod, long restart) {
    return new GroupInstanceId(stage.key().pipeline().namespace(), pod, restart).toString();
  }

  /** The only worker is never fenced as frozen, and polls are as fast as the kubelet's probes. */
  public boolean needsHeartbeats() {
    return stage.settings().enabled() && stage.settings().lostNodes() && runningPods().size() > 1;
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
