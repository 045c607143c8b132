package io.hamstring.operator.standby;

import io.hamstring.contract.names.Incarnation.GroupInstanceId;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.standby.RolePlanner.AssignableWorker;
import io.hamstring.operator.standby.RolePlanner.RoleAssignment;
import io.hamstring.operator.telemetry.GroupMembers;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StagePods;
import io.hamstring.operator.telemetry.WorkerObservation;
import io.hamstring.operator.telemetry.WorkerPod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks the role of each worker of one stage, from the workers' reports and the consumer group. A
 * restarted operator learns it again, so nothing is stored. Used by one thread only.
 */
public final class WorkerRoleTracker {

  /** Long enough for several failed requests. */
  private static final Duration MIN_UNRESPONSIVE_AFTER = Duration.ofSeconds(12);

  /**
   * A report may be this much older than the role that was just sent. So a surplus worker becomes
   * standby only after the surplus lasted this long.
   */
  private static final Duration MAX_REPORT_DELAY = Duration.ofSeconds(10);

  /** A slow poll may have read the group this long ago, when a removed worker was still in it. */
  private static final Duration MAX_GROUP_DELAY = Duration.ofSeconds(60);

  private final String namespace;
  private final String podPrefix;
  private final Duration unresponsiveAfter;
  private final Map<String, KnownWorker> workers = new HashMap<>();
  private final Set<GroupInstanceId> groupMembers = new HashSet<>();
  private final Map<GroupInstanceId, Instant> removedMembers = new HashMap<>();
  private boolean groupPolled;
  private Instant tooManySince;

  /**
   * @param namespace namespace of the stage's pods; others may share its consumer group
   */
  public WorkerRoleTracker(String namespace, String podPrefix, Duration pollInterval) {
    this.namespace = namespace;
    this.podPrefix = podPrefix;
    var severalPolls = pollInterval.multipliedBy(5).dividedBy(2);
    this.unresponsiveAfter =
        severalPolls.compareTo(MIN_UNRESPONSIVE_AFTER) > 0 ? severalPolls : MIN_UNRESPONSIVE_AFTER;
  }

  /**
   * A worker that has answered.
   *
   * @param role the role in the report, or the one that the worker received after it
   * @param assignedAt when it received its last role, or {@link Instant#MIN}
   * @param removedAt when it was removed from the group or refused a role, or null
   */
  private record KnownWorker(
      GroupInstanceId id,
      WorkerReport report,
      WorkerRole role,
      Instant reportedAt,
      Instant assignedAt,
      Instant removedAt) {

    KnownWorker withRole(WorkerRole newRole, Instant at) {
      return new KnownWorker(id, report, newRole, at, at, null);
    }

    KnownWorker removed(Instant at) {
      return new KnownWorker(id, report, role, reportedAt, Instant.MIN, at);
    }

    boolean isActive() {
      return role == WorkerRole.ACTIVE && removedAt == null;
    }
  }

  /** Takes over the group, and the reports of the workers that have answered this poll. */
  public void onPolled(StageObservation seen, Instant now) {
    onGroupPolled(seen.group(), now);
    seen.workers().stream()
        .filter(WorkerObservation::hasNewReport)
        .forEach(worker -> onReport(worker.pod(), worker.report(), worker.reportedAt()));
  }

  /** Takes over a worker's report unless a newer one is known. */
  public void onReport(String pod, WorkerReport report, Instant at) {
    var id = new GroupInstanceId(report.namespace(), pod, report.restart());
    var before = workers.get(pod);
    if (before == null || before.id().restart() < id.restart()) {
      if (before != null && before.isActive()) {
        // The earlier restart may have joined after the last poll of the group.
        groupMembers.add(before.id());
      }
      workers.put(pod, new KnownWorker(id, report, report.role(), at, Instant.MIN, null));
      return;
    }
    var isOutdated =
        before.id().restart() > id.restart()
            || at.isBefore(before.reportedAt())
            || before.removedAt() != null && isRecent(before.removedAt(), at);
    if (!isOutdated) {
      var role = isRecent(before.assignedAt(), at) ? before.role() : report.role();
      workers.put(pod, new KnownWorker(id, report, role, at, before.assignedAt(), null));
    }
  }

  /** Whether a report with the time {@code now} may be older than a change. */
  private static boolean isRecent(Instant change, Instant now) {
    return now.isBefore(change.plus(MAX_REPORT_DELAY));
  }

  public void onRoleAssigned(RoleAssignment assignment, Instant at) {
    workers.computeIfPresent(
        assignment.worker().pod(),
        (pod, worker) ->
            worker.id().equals(assignment.worker())
                ? worker.withRole(assignment.role(), at)
                : worker);
  }

  /** The worker did not accept the role. It does not count until it reports again. */
  public void onAssignmentFailed(RoleAssignment assignment, Instant at) {
    remove(assignment.worker(), at);
  }

  private void remove(GroupInstanceId id, Instant at) {
    workers.computeIfPresent(
        id.pod(), (pod, worker) -> worker.id().equals(id) ? worker.removed(at) : worker);
  }

  void onGroupPolled(GroupMembers group, Instant at) {
    removedMembers.values().removeIf(since -> !at.isBefore(since.plus(MAX_GROUP_DELAY)));
    if (group.isKnown()) {
      groupPolled = true;
      groupMembers.clear();
      group.members().stream()
          .flatMap(member -> GroupInstanceId.of(member.instanceId()).stream())
          .filter(id -> id.namespace().equals(namespace) && id.pod().startsWith(podPrefix))
          .filter(id -> !removedMembers.containsKey(id))
          .forEach(groupMembers::add);
      // Forget workers that neither answer nor are in the group.
      workers
          .values()
          .removeIf(worker -> !groupMembers.contains(worker.id()) && isUnresponsive(worker, at));
    }
  }

  public void onMemberRemoved(GroupInstanceId id, Instant at) {
    removedMembers.put(id, at);
    groupMembers.remove(id);
    remove(id, at);
  }

  /** The role of a pod's worker; empty if unknown. */
  public Optional<WorkerRole> roleOf(WorkerPod pod) {
    return workerOf(pod).map(KnownWorker::role);
  }

  private Optional<KnownWorker> workerOf(WorkerPod pod) {
    return Optional.ofNullable(workers.get(pod.name()))
        .filter(worker -> worker.id().restart() > pod.lastDeadRestart());
  }

  /** The roles to send now; empty until the group was polled once. */
  public List<RoleAssignment> assignments(StagePods stagePods, Instant now) {
    var assignable = new ArrayList<AssignableWorker>();
    for (var pod : stagePods.assignable()) {
      var isNewest = pod.template().equals(stagePods.template());
      workerOf(pod).ifPresent(worker -> assignable.add(assignableWorker(worker, isNewest, now)));
    }
    int otherMembers = otherMembers(assignable);
    var working = otherMembers + assignable.stream().filter(AssignableWorker::isActive).count();
    var tooMany = groupPolled && stagePods.hasNoExtraPods() && working > stagePods.wantedActive();
    if (!tooMany) {
      tooManySince = null;
    } else if (tooManySince == null) {
      tooManySince = now;
    }
    return RolePlanner.assign(
        groupPolled ? stagePods.wantedActive() : 0,
        otherMembers,
        tooMany && !isRecent(tooManySince, now),
        assignable);
  }

  private boolean isUnresponsive(KnownWorker worker, Instant now) {
    return now.isAfter(worker.reportedAt().plus(unresponsiveAfter));
  }

  /** A worker that does not answer and is not in the group is not active. */
  private AssignableWorker assignableWorker(KnownWorker worker, boolean isNewest, Instant now) {
    var answers = worker.removedAt() == null && !isUnresponsive(worker, now);
    var isGone = !answers && !groupMembers.contains(worker.id());
    return new AssignableWorker(
        worker.id(),
        isGone && worker.role() == WorkerRole.ACTIVE ? WorkerRole.NONE : worker.role(),
        answers,
        worker.report().ready(),
        isNewest,
        worker.report().partitions().size(),
        worker.report().startedAt());
  }

  /**
   * The number of group members that cannot receive a role: dead and terminating workers, and
   * workers that never answered.
   */
  private int otherMembers(List<AssignableWorker> assignable) {
    var otherMembers = new HashSet<>(groupMembers);
    // Workers that joined after the last poll of the group and are now dead or terminating.
    workers.values().stream()
        .filter(KnownWorker::isActive)
        .map(KnownWorker::id)
        .forEach(otherMembers::add);
    otherMembers.removeAll(
        assignable.stream().map(AssignableWorker::id).collect(Collectors.toSet()));
    return otherMembers.size();
  }
}
