package io.hamstring.operator.fencing;

import static io.hamstring.operator.telemetry.StageObservations.T0;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.spec.Pipeline.FencingSettings;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import io.hamstring.operator.telemetry.ContainerEnd;
import io.hamstring.operator.telemetry.FencingStatus;
import io.hamstring.operator.telemetry.GroupMembers;
import io.hamstring.operator.telemetry.GroupMembers.GroupMember;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.OffsetOrigins;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PartitionOffsets;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageChangelogs;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageRetention;
import io.hamstring.operator.telemetry.StageTransactions;
import io.hamstring.operator.telemetry.WorkerObservation;
import io.hamstring.operator.telemetry.WorkerPod;
import io.hamstring.operator.telemetry.WorkerPod.ContainerPhase;
import io.hamstring.operator.telemetry.WorkerPods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds stage snapshots for tests. Worker n runs in pod {@code dns-n} and reads partition n. */
final class StageSnapshots {

  static final StageKey STAGE = new PipelineKey("security", "dns").stage("detector");
  static final Duration SESSION = Duration.ofSeconds(45);

  private final long second;
  private final List<WorkerPod> pods = new ArrayList<>();
  private final List<GroupMember> members = new ArrayList<>();
  private final List<WorkerObservation> workers = new ArrayList<>();
  private final List<String> lingering = new ArrayList<>();
  private final TreeMap<Partition, PartitionOffsets> partitions = new TreeMap<>();
  private final Set<String> unlisted = new HashSet<>();
  private final Set<String> remembered = new HashSet<>();
  private boolean lostNodes = true;
  private boolean groupKnown = true;

  private StageSnapshots(long second) {
    this.second = second;
  }

  static StageSnapshots at(long second) {
    return new StageSnapshots(second);
  }

  static String pod(int number) {
    return "dns-" + number;
  }

  static String instance(int number, long restart) {
    return "hamstring_security_dns-" + number + "_" + restart;
  }

  StageSnapshots withoutLostNodes() {
    lostNodes = false;
    return this;
  }

  StageSnapshots groupUnknown() {
    groupKnown = false;
    return this;
  }

  StageSnapshots committed(int number, long offset) {
    return offsets(number, offset, 100_000);
  }

  StageSnapshots offsets(int number, long committed, long end) {
    partitions.put(
        new Partition("in", number),
        new PartitionOffsets(
            MaybeUnknownLong.of(committed),
            MaybeUnknownLong.of(0),
            MaybeUnknownLong.of(end),
            MaybeUnknownLong.of(end)));
    return this;
  }

  StageSnapshots member(String memberId, String instanceId, int... reads) {
    var assigned = new ArrayList<Partition>();
    for (int partition : reads) {
      assigned.add(new Partition("in", partition));
    }
    members.add(
        new GroupMember(memberId, instanceId, instanceId, "/10.0.0.7", Set.copyOf(assigned)));
    return this;
  }

  StageSnapshots pod(
      int number, ContainerPhase containerPhase, long lastDeadRestart, boolean ready) {
    return pod(number, containerPhase, lastDeadRestart, ready, ready);
  }

  StageSnapshots pod(
      int number,
      ContainerPhase containerPhase,
      long lastDeadRestart,
      boolean kubelet,
      boolean pod) {
    pods.add(
        WorkerPods.of(
            STAGE, pod(number), containerPhase, lastDeadRestart, kubelet, pod, false, null));
    return this;
  }

  StageSnapshots pod(WorkerPod pod) {
    pods.add(pod);
    return this;
  }

  /** A healthy worker that is a group member. */
  StageSnapshots healthy(int number, long restart) {
    return member("m" + number, instance(number, restart), number)
        .pod(number, ContainerPhase.RUNNING, restart - 1, true)
        .answers(number, restart)
        .committed(number, 10 * second);
  }

  /** A group member with waiting records, whose pod is ready. It needs a report or its absence. */
  StageSnapshots withoutReport(int number) {
    return member("m" + number, instance(number, 1), number)
        .pod(number, ContainerPhase.RUNNING, 0, true)
        .committed(number, 5);
  }

  /** A frozen worker that is a group member. Kubernetes still reports it as ready. */
  StageSnapshots frozen(int number, long restart) {
    return frozen(number, StageObservations.Report.of(pod(number), restart).report());
  }

  StageSnapshots frozen(int number, WorkerReport last) {
    return member("m" + number, last.instanceId(), number)
        .pod(number, ContainerPhase.RUNNING, last.restart() - 1, true)
        .unresponsive(number, last)
        .committed(number, 5);
  }

  StageSnapshots answers(int number, long restart) {
    return answers(number, StageObservations.Report.of(pod(number), restart).report());
  }

  StageSnapshots answers(int number, WorkerReport report) {
    workers.add(
        new WorkerObservation(
            pod(number),
            "Running",
            true,
            0,
            0,
            report,
            T0.plusSeconds(second),
            null,
            false,
            ContainerEnd.NONE,
            OptionalLong.empty()));
    return this;
  }

  StageSnapshots unresponsive(int number) {
    return unresponsive(number, StageObservations.Report.of(pod(number), 1).report());
  }

  StageSnapshots unresponsive(int number, WorkerReport last) {
    workers.add(
        new WorkerObservation(
            pod(number),
            "Running",
            false,
            0,
            0,
            last,
            T0.minusSeconds(1),
            "timed out",
            false,
            ContainerEnd.NONE,
            OptionalLong.empty()));
    return this;
  }

  /** The worker answered an earlier poll, but this one had no time to ask it. */
  StageSnapshots notPolled(int number) {
    var report = StageObservations.Report.of(pod(number), 1).report();
    workers.add(
        new WorkerObservation(
            pod(number),
            "Running",
            false,
            0,
            0,
            report,
            T0.minusSeconds(1),
            WorkerObservation.NOT_POLLED_IN_TIME,
            false,
            ContainerEnd.NONE,
            OptionalLong.empty()));
    return this;
  }

  /** The informer does not have the pod, but the API server does. */
  StageSnapshots unlistedPod(int number) {
    unlisted.add(pod(number));
    return rememberedPod(number);
  }

  /** The stage has had the pod. */
  StageSnapshots rememberedPod(int number) {
    remembered.add(pod(number));
    return this;
  }

  StageSnapshots openTransaction(String transactionalId) {
    lingering.add(transactionalId);
    return this;
  }

  /** What Kafka would answer about these partitions at the time of a snapshot. */
  static GroupProgress progressIn(StageSnapshot snapshot, Set<Partition> asked) {
    var observation = snapshot.observation();
    return new GroupProgress(
        observation.group().members().stream()
            .collect(Collectors.toMap(GroupMember::instanceId, GroupMember::assignedPartitions)),
        asked.stream()
            .collect(
                Collectors.toMap(
                    partition -> partition,
                    partition -> {
                      var offsets = observation.partitions().get(partition);
                      return new GroupProgress.Offsets(
                          offsets.committed().value(), offsets.lastStable().value());
                    })),
        Map.of());
  }

  StageSnapshot build() {
    var stage =
        new StageFencingConfig(
            STAGE,
            "group",
            "dns-",
            SESSION,
            new FencingSettings(true, Duration.ofSeconds(5), lostNodes, Set.of()),
            false);
    return new StageSnapshot(
        stage,
        pods.stream().collect(Collectors.toMap(WorkerPod::name, pod -> pod)),
        unlisted,
        remembered,
        new StageObservation(
            T0.plusSeconds(second),
            ClusterConnectivity.REACHABLE,
            OffsetReset.EARLIEST,
            partitions,
            OffsetOrigins.UNKNOWN,
            new TreeMap<>(),
            false,
            List.of(),
            groupKnown ? GroupMembers.of(members) : GroupMembers.unknown("no answer in time"),
            workers,
            new StageTransactions(List.of(), lingering),
            FencingStatus.NOTHING_FOUND,
            StageRetention.UNKNOWN,
            StageChangelogs.NOTHING_FOUND,
            List.of(),
            List.of()));
  }
}
