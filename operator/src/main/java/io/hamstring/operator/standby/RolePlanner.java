package io.hamstring.operator.standby;

import io.hamstring.contract.names.Incarnation.GroupInstanceId;
import io.hamstring.contract.report.WorkerRole;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides which workers of a stage are active and which are standby. Exactly one standby worker
 * replaces each worker that left the group: an additional member would take partitions from healthy
 * workers.
 *
 * <p>It reads the roles from the workers' reports and the group, and stores none. If too many
 * workers stay active, the newest becomes a standby.
 */
public final class RolePlanner {

  private static final Comparator<AssignableWorker> FIRST_TO_JOIN =
      Comparator.comparing((AssignableWorker worker) -> !worker.ready())
          .thenComparing(worker -> worker.role() != WorkerRole.STANDBY)
          .thenComparing(worker -> !worker.newest())
          .thenComparing(AssignableWorker::startedAt)
          .thenComparing(worker -> worker.id().pod());

  private static final Comparator<AssignableWorker> FIRST_TO_LEAVE =
      Comparator.comparing((AssignableWorker worker) -> worker.partitions() > 0)
          .thenComparing(AssignableWorker::newest)
          .thenComparing(AssignableWorker::startedAt, Comparator.reverseOrder())
          .thenComparing(worker -> worker.id().pod());

  private RolePlanner() {}

  /**
   * A worker that can receive a role.
   *
   * @param role the role it reported or received last
   * @param responsive whether it answered recently
   * @param ready whether it can process records, or join the group at once
   * @param newest whether its pod has the current template
   * @param partitions number of partitions in its last report
   */
  record AssignableWorker(
      GroupInstanceId id,
      WorkerRole role,
      boolean responsive,
      boolean ready,
      boolean newest,
      int partitions,
      Instant startedAt) {

    boolean isActive() {
      return role == WorkerRole.ACTIVE;
    }
  }

  /**
   * A role that the operator sends to a worker.
   *
   * @param isChange whether the role differs from the current one; if not, only the lease is
   *     renewed
   */
  public record RoleAssignment(GroupInstanceId worker, WorkerRole role, boolean isChange) {}

  /**
   * @param wantedActive number of active workers that the stage should have
   * @param otherMembers group members that are not among the assignable workers: dead ones that are
   *     not removed yet, terminating ones, and ones that have never answered
   * @param mayLeave whether a surplus active worker may become standby again; false while pods are
   *     being deleted, because it may be one of them
   */
  static List<RoleAssignment> assign(
      int wantedActive, int otherMembers, boolean mayLeave, List<AssignableWorker> workers) {
    var active = workers.stream().filter(AssignableWorker::isActive).count();
    var missing = wantedActive - otherMembers - active;
    var responsive = workers.stream().filter(AssignableWorker::responsive).toList();
    var joining =
        responsive.stream()
            .filter(worker -> !worker.isActive())
            .sorted(FIRST_TO_JOIN)
            .limit(Math.max(0, missing))
            .toList();
    var leaving =
        responsive.stream()
            .filter(AssignableWorker::isActive)
            .sorted(FIRST_TO_LEAVE)
            .limit(mayLeave ? Math.max(0, -missing) : 0);
    var waiting =
        responsive.stream().filter(worker -> !worker.isActive() && !joining.contains(worker));
    return Stream.concat(
            joining.stream()
                .map(worker -> new RoleAssignment(worker.id(), WorkerRole.ACTIVE, true)),
            Stream.concat(leaving, waiting)
                .map(
                    worker ->
                        new RoleAssignment(
                            worker.id(), WorkerRole.STANDBY, worker.role() != WorkerRole.STANDBY)))
        .toList();
  }
}
