package io.hamstring.operator.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.names.Incarnation.GroupInstanceId;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.operator.standby.RolePlanner.RoleAssignment;
import io.hamstring.operator.telemetry.GroupMembers;
import io.hamstring.operator.telemetry.GroupMembers.GroupMember;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StagePods;
import io.hamstring.operator.telemetry.WorkerPod;
import io.hamstring.operator.telemetry.WorkerPod.ContainerPhase;
import io.hamstring.operator.telemetry.WorkerPods;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stage with two active workers, a and b, and one standby worker, s. */
class WorkerRoleTrackerTest {

  private static final String PREFIX = "dns-detector-";
  private static final StageKey STAGE = new PipelineKey("security", "dns").stage("detector");
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

  private final Map<String, WorkerPod> pods = new LinkedHashMap<>();
  private WorkerRoleTracker workerRoleTracker =
      new WorkerRoleTracker("security", PREFIX, POLL_INTERVAL);
  private Instant now = Instant.parse("2026-11-30T00:00:00Z");
  private int replicas = 3;
  private int wanted = 2;

  @BeforeEach
  void start() {
    Stream.of("a", "b", "s").forEach(name -> running(name, 0));
    heard("a", 1, WorkerRole.ACTIVE);
    heard("b", 1, WorkerRole.ACTIVE);
    heard("s", 1, WorkerRole.STANDBY);
    groupPolled("a_1", "b_1");
    assertThat(told()).isEqualTo("s=standby");
  }

  @Test
  void standbyJoinsAfterTheDeadWorkerWasRemoved() {
    ended("a", 1);
    assertThat(told()).isEqualTo("s=standby");

    removed("a", 1);
    assertThat(told()).isEqualTo("s=active");
    assertThat(told()).as("it counts from now on").isEmpty();

    // The same container reports again.
    running("a", 1);
    heard("a", 2, WorkerRole.NONE);
    assertThat(told()).isEqualTo("a=standby");
  }

  @Test
  void olderReportDoesNotUndoARoleAssignment() {
    ended("a", 1);
    removed("a", 1);
    assertThat(told()).isEqualTo("s=active");

    after(1);
    groupPolled("a_1", "b_1");
    heard("a", 1, WorkerRole.ACTIVE);
    heard("s", 1, WorkerRole.STANDBY);
    assertThat(told()).isEmpty();

    after(5);
    groupPolled("b_1", "s_1");
    heard("s", 1, WorkerRole.ACTIVE);
    assertThat(told()).isEmpty();
  }

  @Test
  void slowPollDoesNotBringBackARemovedMember() {
    ended("a", 1);
    removed("a", 1);
    assertThat(told()).isEqualTo("s=active");

    // The poll read the group before the removal.
    after(15);
    groupPolled("a_1", "b_1");
    Stream.of("b", "s").forEach(name -> heard(name, 1, WorkerRole.ACTIVE));
    assertThat(told()).isEmpty();
    after(10);
    Stream.of("b", "s").forEach(name -> heard(name, 1, WorkerRole.ACTIVE));
    assertThat(told()).isEmpty();
  }

  @Test
  void deletedPodCountsUntilItsMemberIsRemoved() {
    pods.remove("a");
    assertThat(told()).isEqualTo("s=standby");
    after(5);
    groupPolled("a_1", "b_1");
    assertThat(told()).isEqualTo("s=standby");

    removed("a", 1);
    assertThat(told()).isEqualTo("s=active");
  }

  @Test
  void standbyJoinsWhenTheGroupLosesAMemberWithoutFencing() {
    ended("a", 1);
    after(5);
    groupPolled("a_1", "b_1");
    heard("b", 1, WorkerRole.ACTIVE);
    assertThat(told()).isEqualTo("s=standby");

    after(45);
    heard("b", 1, WorkerRole.ACTIVE);
    heard("s", 1, WorkerRole.STANDBY);
    groupPolled("b_1");
    assertThat(told()).isEqualTo("s=active");
  }

  @Test
  void terminatingWorkerCountsUntilItsContainerEnded() {
    pods.put("a", pod("a", ContainerPhase.RUNNING, 0, true));
    assertThat(told()).isEqualTo("s=standby");
    ended("a", 1);
    removed("a", 1);
    assertThat(told()).isEqualTo("s=active");
  }

  @Test
  void oneStandbyReplacesOneOfTwoDeadWorkers() {
    ended("a", 1);
    ended("b", 1);
    removed("a", 1);
    assertThat(told()).isEqualTo("s=active");
    removed("b", 1);
    assertThat(told()).isEmpty();

    running("a", 1);
    heard("a", 2, WorkerRole.NONE);
    assertThat(told()).isEqualTo("a=active");
    running("b", 1);
    heard("b", 2, WorkerRole.NONE);
    assertThat(told()).isEqualTo("b=standby");
  }

  @Test
  void standbyThatDiesWhileJoiningIsReplaced() {
    replicas = 4;
    running("t", 0);
    heard("t", 1, WorkerRole.STANDBY);
    ended("a", 1);
    removed("a", 1);
    assertThat(told()).isEqualTo("s=active t=standby");

    ended("s", 1);
    assertThat(told()).as("it may have joined").isEqualTo("t=standby");
    removed("s", 1);
    assertThat(told()).isEqualTo("t=active");
  }

  @Test
  void unreachableWorkerReceivesNoRole() {
    replicas = 4;
    running("t", 0);
    heard("t", 1, WorkerRole.STANDBY);
    ended("a", 1);
    removed("a", 1);
    var words = words();
    words.forEach(roleAssignment -> workerRoleTracker.onRoleAssigned(roleAssignment, now));
    workerRoleTracker.onAssignmentFailed(words.get(0), now);

    assertThat(told()).isEqualTo("t=active");
  }

  @Test
  void restartedOperatorAssignsNoRolesBeforeTheFirstPoll() {
    workerRoleTracker = new WorkerRoleTracker("security", PREFIX, POLL_INTERVAL);
    ended("a", 1);
    heard("b", 1, WorkerRole.ACTIVE);
    heard("s", 1, WorkerRole.STANDBY);
    assertThat(told()).isEqualTo("s=standby");

    groupPolled("a_1", "b_1");
    assertThat(told()).isEqualTo("s=standby");
    removed("a", 1);
    assertThat(told()).isEqualTo("s=active");
  }

  @Test
  void frozenWorkerIsReplacedAndTheNewestWorkerBecomesStandbyWhenItReturns() {
    removed("a", 1);
    assertThat(told()).isEqualTo("s=active");

    after(30);
    groupPolled("a_1", "b_1", "s_1");
    Stream.of("a", "b", "s").forEach(name -> heard(name, 1, WorkerRole.ACTIVE));
    assertThat(told()).as("it may be about to end").isEmpty();
    after(10);
    Stream.of("a", "b", "s").forEach(name -> heard(name, 1, WorkerRole.ACTIVE));
    assertThat(words()).hasSize(1);
  }

  @Test
  void rolesFollowTheWantedNumberOfWorkers() {
    wanted = 3;
    replicas = 4;
    assertThat(told()).isEqualTo("s=active");
    running("t", 0);
    heard("t", 1, WorkerRole.NONE);
    assertThat(told()).isEqualTo("t=standby");

    wanted = 2;
    replicas = 3;
    after(60);
    Stream.of("a", "b", "s").forEach(name -> heard(name, 1, WorkerRole.ACTIVE));
    assertThat(told()).as("one pod is still to be deleted").isEmpty();
    pods.remove("t");
    told();
    after(10);
    Stream.of("a", "b", "s").forEach(name -> heard(name, 1, WorkerRole.ACTIVE));
    assertThat(told()).endsWith("=standby");
  }

  @Test
  void memberOfAnotherNamespaceIsNoWorkerOfThisStage() {
    ended("a", 1);
    workerRoleTracker.onGroupPolled(
        GroupMembers.of(
            List.of(
                member("hamstring_security_" + PREFIX + "b_1"),
                member("hamstring_test_" + PREFIX + "a_1"))),
        now);
    removed("a", 1);
    assertThat(told()).isEqualTo("s=active");
  }

  private void running(String name, long lastDeadRestart) {
    pods.put(name, pod(name, ContainerPhase.RUNNING, lastDeadRestart, false));
  }

  private void ended(String name, long lastDeadRestart) {
    pods.put(name, pod(name, ContainerPhase.ENDED, lastDeadRestart, false));
  }

  private static WorkerPod pod(
      String name, ContainerPhase containerPhase, long lastDeadRestart, boolean terminating) {
    return WorkerPods.of(
        STAGE,
        PREFIX + name,
        containerPhase,
        lastDeadRestart,
        true,
        true,
        terminating,
        URI.create("http://" + name + "/report"));
  }

  private void heard(String name, long restart, WorkerRole role) {
    workerRoleTracker.onReport(
        PREFIX + name, Report.of(PREFIX + name, restart).role(role).report(), now);
  }

  private void groupPolled(String... members) {
    workerRoleTracker.onGroupPolled(
        GroupMembers.of(
            Stream.of(members).map(id -> member("hamstring_security_" + PREFIX + id)).toList()),
        now);
  }

  private static GroupMember member(String id) {
    return new GroupMember(id, id, id, "host", Set.of());
  }

  private void removed(String name, long restart) {
    workerRoleTracker.onMemberRemoved(new GroupInstanceId("security", PREFIX + name, restart), now);
  }

  private void after(long seconds) {
    now = now.plusSeconds(seconds);
  }

  private List<RoleAssignment> words() {
    return workerRoleTracker.assignments(
        new StagePods(wanted, replicas, "template", new ArrayList<>(pods.values())), now);
  }

  private String told() {
    var words = words();
    words.forEach(roleAssignment -> workerRoleTracker.onRoleAssigned(roleAssignment, now));
    return words.stream()
        .map(
            roleAssignment ->
                roleAssignment.worker().pod().substring(PREFIX.length())
                    + "="
                    + roleAssignment.role().id())
        .collect(Collectors.joining(" "));
  }
}
