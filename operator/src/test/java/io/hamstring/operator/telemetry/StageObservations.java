package io.hamstring.operator.telemetry;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.Diagnostics;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportExtensions;
import io.hamstring.contract.report.SlowCalls;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.TrialReport;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.Counters;
import io.hamstring.contract.report.WorkerReport.Latencies;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.Rebalances;
import io.hamstring.contract.report.WorkerReport.RecoveryInProgress;
import io.hamstring.contract.report.WorkerReport.RecoveryReport;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.telemetry.GroupMembers.GroupMember;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds observations of a stage for tests: a healthy one without lag by default. */
public final class StageObservations {

  /** The start time of every test. */
  public static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");

  private final Instant at;
  private final TreeMap<Partition, PartitionOffsets> partitions = new TreeMap<>();
  private final TreeMap<String, TopicProblem> problems = new TreeMap<>();
  private final List<String> refusals = new ArrayList<>();
  private final List<WorkerObservation> workers = new ArrayList<>();
  private final List<GroupMember> members = new ArrayList<>();
  private final List<SharedName> sharedNames = new ArrayList<>();
  private StageChangelogs changelogs = StageChangelogs.NOTHING_FOUND;
  private StageRetention retention = StageRetention.UNKNOWN;
  private OffsetOrigins origins = OffsetOrigins.UNKNOWN;
  private ClusterConnectivity cluster = ClusterConnectivity.REACHABLE;
  private StageTransactions transactions = StageTransactions.NONE;
  private FencingStatus fencing = FencingStatus.NOTHING_FOUND;
  private boolean hasCreatedTopics;

  private StageObservations(Instant at) {
    this.at = at;
  }

  public static StageObservations at(long second) {
    return new StageObservations(T0.plusSeconds(second));
  }

  public StageObservations retention(StageRetention known) {
    retention = known;
    return this;
  }

  public StageObservations origins(OffsetOrigins found) {
    origins = found;
    return this;
  }

  public StageObservations changelogs(StageChangelogs found) {
    changelogs = found;
    return this;
  }

  public StageObservations cluster(ClusterConnectivity connectivity) {
    cluster = connectivity;
    return this;
  }

  public StageObservations partition(int number, long committed, long end) {
    return partition(number, committed, 0, end);
  }

  public StageObservations partition(int number, long committed, long start, long end) {
    partitions.put(
        new Partition("in", number),
        new PartitionOffsets(
            MaybeUnknownLong.of(committed),
            MaybeUnknownLong.of(start),
            MaybeUnknownLong.of(end),
            MaybeUnknownLong.of(end)));
    return this;
  }

  public StageObservations withoutLeader(int number, long committed) {
    var nothing = MaybeUnknownLong.unknown("no leader");
    partitions.put(
        new Partition("in", number),
        new PartitionOffsets(MaybeUnknownLong.of(committed), nothing, nothing, nothing));
    return this;
  }

  public StageObservations unknown(int number) {
    return unknown(number, "no leader");
  }

  public StageObservations unknown(int number, String reason) {
    var nothing = MaybeUnknownLong.unknown(reason);
    partitions.put(
        new Partition("in", number), new PartitionOffsets(nothing, nothing, nothing, nothing));
    return this;
  }

  public StageObservations unreachable() {
    cluster = new ClusterConnectivity(ClusterConnectivity.State.UNREACHABLE, "no node answered");
    return this;
  }

  public StageObservations missingPermission(String grant) {
    refusals.add(grant);
    return this;
  }

  public StageObservations creatingTopics() {
    hasCreatedTopics = true;
    return this;
  }

  public StageObservations missingTopic(String topic) {
    return topicProblem(topic, TopicProblem.Kind.MISSING, "does not exist");
  }

  public StageObservations topicProblem(String topic, TopicProblem.Kind kind, String detail) {
    problems.put(topic, new TopicProblem(kind, TopicProblem.Role.INPUT, detail));
    return this;
  }

  public StageObservations worker(WorkerReport report) {
    workers.add(
        new WorkerObservation(
            report.pod(),
            "Running",
            true,
            0,
            0,
            report,
            at,
            null,
            false,
            ContainerEnd.NONE,
            OptionalLong.empty()));
    return this;
  }

  public StageObservations worker(WorkerReport report, SlowCalls slowCalls) {
    return worker(
        new WorkerObservation(
            report.pod(),
            "Running",
            true,
            0,
            0,
            report.with(new ReportExtensions(null, null, null, slowCalls, null)),
            at,
            null,
            false,
            ContainerEnd.NONE,
            OptionalLong.empty()));
  }

  public StageObservations worker(WorkerObservation worker) {
    workers.add(worker);
    return this;
  }

  public StageObservations unresponsiveWorker(String pod) {
    workers.add(
        new WorkerObservation(
            pod,
            "Running",
            false,
            0,
            0,
            null,
            null,
            "timed out",
            false,
            ContainerEnd.NONE,
            OptionalLong.empty()));
    return this;
  }

  public StageObservations readyWorkerWithoutReport(String pod) {
    workers.add(
        new WorkerObservation(
            pod,
            "Running",
            true,
            0,
            0,
            null,
            null,
            "timed out",
            false,
            ContainerEnd.NONE,
            OptionalLong.empty()));
    return this;
  }

  public StageObservations member(String instance, int... partitions) {
    var assigned =
        IntStream.of(partitions)
            .mapToObj(number -> new Partition("in", number))
            .collect(Collectors.toSet());
    members.add(new GroupMember("m-" + instance, instance, instance, "/127.0.0.1", assigned));
    return this;
  }

  public StageObservations transactions(StageTransactions open) {
    transactions = open;
    return this;
  }

  public StageObservations fencing(FencingStatus status) {
    fencing = status;
    return this;
  }

  public StageObservations sharing(String name, PipelineKey other) {
    sharedNames.add(new SharedName(name, other));
    return this;
  }

  public StageObservation build() {
    return new StageObservation(
        at,
        cluster,
        OffsetReset.EARLIEST,
        partitions,
        origins,
        problems,
        hasCreatedTopics,
        refusals,
        GroupMembers.of(members),
        workers,
        transactions,
        fencing,
        retention,
        changelogs,
        List.of(),
        sharedNames);
  }

  /** Builds a worker's report for tests. */
  public static final class Report {

    private Instant at = T0;

    private final String pod;
    private final long restart;
    private Instant startedAt = T0.minusSeconds(3600);
    private long commits;
    private Diagnostics diagnostics = Diagnostics.NONE;
    private long aborts;
    private long deadLettered;
    private long invalid;
    private long filtered;
    private RecoveryInProgress recoveryInProgress;
    private final List<RecoveryReport> recoveries = new ArrayList<>();
    private final List<WorkerReport.PartitionReport> partitions = new ArrayList<>();
    private WorkerRole role = WorkerRole.ACTIVE;
    private Duration pollIntervalMax = Duration.ofMillis(20);
    private Duration batchP50 = Duration.ZERO;
    private Duration batchP99 = Duration.ofMillis(20);
    private long recordsOut;
    private long recordsIn = 1;
    private Instant lastCommitAt = T0;
    private String memberId = "m";

    private Report(String pod, long restart) {
      this.pod = pod;
      this.restart = restart;
    }

    public static Report of(String pod, long restart) {
      return new Report(pod, restart);
    }

    /** When the report was written; the last commit stays at the start. */
    public Report at(long second) {
      at = T0.plusSeconds(second);
      return this;
    }

    public Report startedAt(long second) {
      startedAt = T0.plusSeconds(second);
      return this;
    }

    public Report commits(long count) {
      commits = count;
      return this;
    }

    public Report aborts(long count) {
      aborts = count;
      return this;
    }

    public Report deadLettered(long count) {
      deadLettered = count;
      return this;
    }

    public Report recovering(FailureKind cause, long since) {
      return recovering(cause, since, "as the client said");
    }

    /** The code is the one that a worker sends if the failure has no code attached. */
    public Report recovering(FailureKind cause, long since, String detail) {
      var code =
          cause == FailureKind.PROCESSOR_UNAVAILABLE ? ProblemCode.SERVICE_UNAVAILABLE : null;
      return recovering(cause, code, since, detail);
    }

    public Report recovering(FailureKind cause, ProblemCode code, long since, String detail) {
      recoveryInProgress =
          new RecoveryInProgress(cause, code, detail, List.of("BackOff"), 4, T0.plusSeconds(since));
      return this;
    }

    public Report unavailable(ProblemCode code, String detail) {
      return recovering(FailureKind.PROCESSOR_UNAVAILABLE, code, 0, detail);
    }

    /** The worker has failed to find a topic so many times in a row. */
    public Report missingTopic(long since, int attempt) {
      recoveryInProgress =
          new RecoveryInProgress(
              FailureKind.TOPIC_MISSING,
              null,
              "no input topic exists",
              List.of("BackOff"),
              attempt,
              T0.plusSeconds(since));
      return this;
    }

    public Report recovered(FailureKind cause, long at) {
      return recovered(cause, at, null);
    }

    public Report recovered(FailureKind cause, long at, String detail) {
      return recovered(cause, null, at, detail);
    }

    public Report recovered(FailureKind cause, ProblemCode code, long at, String detail) {
      recoveries.add(
          new RecoveryReport(T0.plusSeconds(at), cause, code, detail, 1, Duration.ofMillis(700)));
      return this;
    }

    public Report waiting(int partition, WaitReason reason) {
      return waiting(partition, reason, 5);
    }

    public Report waiting(int partition, WaitReason reason, long offset) {
      return waiting(partition, reason, offset, "IllegalArgumentException: bad");
    }

    public Report waiting(int partition, WaitReason reason, long offset, String detail) {
      return waiting(
          partition,
          reason,
          offset,
          detail,
          reason == WaitReason.POISON_RECORD ? ProblemCode.BAD_RECORD : null);
    }

    public Report waiting(
        int partition, WaitReason reason, long offset, String detail, ProblemCode code) {
      partitions.add(
          new WorkerReport.PartitionReport(
              "in",
              partition,
              1,
              T0,
              5,
              5,
              1,
              0,
              false,
              null,
              new PartitionWait(reason, offset, detail, T0).withCode(code)));
      return this;
    }

    public Report atLimit(int partition, long offset) {
      var detail =
          "onPoison.maxConsecutive (8) records in a row were given up; deploy a corrected version";
      return waiting(
          partition, WaitReason.POISON_RECORD, offset, detail, ProblemCode.FAILURE_LIMIT);
    }

    public Report blocked(int partition, ProblemCode cause, String detail) {
      return blocked(partition, PartitionWait.of(cause, 5, detail, T0));
    }

    public Report blocked(int partition, PartitionWait wait) {
      partitions.add(
          new WorkerReport.PartitionReport("in", partition, 1, T0, 5, 5, 1, 0, false, T0, wait));
      return this;
    }

    public Report state(String changelogProblem, StateReport.Loss loss) {
      return diagnostics(
          ReportParts.state(
              new StateReport(
                  1,
                  100,
                  1,
                  0,
                  0,
                  Duration.ZERO,
                  changelogProblem,
                  loss == null ? 0 : 1,
                  loss,
                  List.of())));
    }

    public Report diagnostics(Diagnostics noticed) {
      diagnostics = noticed;
      return this;
    }

    public Report owning(int partition) {
      return owning(partition, T0);
    }

    public Report owning(int partition, Instant since) {
      partitions.add(
          new WorkerReport.PartitionReport(
              "in", partition, 1, since, 5, 5, 1, 0, false, null, null));
      return this;
    }

    public Report partitions(List<WorkerReport.PartitionReport> owned) {
      partitions.addAll(owned);
      return this;
    }

    /** The worker owns this partition, and has committed up to this offset. */
    public Report committed(int partition, long offset) {
      partitions.add(
          new WorkerReport.PartitionReport(
              "in", partition, 1, T0, offset, offset, 0, 0, false, null, null));
      return this;
    }

    /** The worker is in a canary trial, which has failed if there is a detail. */
    public Report onTrial(String... failure) {
      var problems =
          Stream.of(failure)
              .map(detail -> new WorkerProblem(WorkerProblem.Kind.TRIAL_FAILED, detail, T0))
              .toList();
      return diagnostics(
          diagnostics.withTrial(new TrialReport(false, !problems.isEmpty(), List.of()), problems));
    }

    /** A batch of this partition is running. */
    public Report processing(int partition) {
      partitions.add(
          new WorkerReport.PartitionReport("in", partition, 1, T0, 5, 5, 1, 10, false, null, null));
      return this;
    }

    /** The batches of this partition are processed, and wait for their transaction. */
    public Report writing(int partition) {
      partitions.add(
          new WorkerReport.PartitionReport("in", partition, 1, T0, 15, 5, 0, 0, false, T0, null));
      return this;
    }

    /** The worker has committed its start positions but no records. */
    public Report idle() {
      recordsIn = 0;
      return this;
    }

    public Report outsideTheGroup() {
      memberId = null;
      return this;
    }

    public Report lastCommitAt(Instant time) {
      lastCommitAt = time;
      return this;
    }

    public Report recordsIn(long records) {
      recordsIn = records;
      return this;
    }

    public Report recordsOut(long records) {
      recordsOut = records;
      return this;
    }

    public Report filtered(long records) {
      filtered = records;
      return this;
    }

    public Report invalid(long records) {
      invalid = records;
      return this;
    }

    public Report role(WorkerRole other) {
      role = other;
      return this;
    }

    public Report pollIntervalMax(Duration longest) {
      pollIntervalMax = longest;
      return this;
    }

    public Report batchP50(Duration median) {
      batchP50 = median;
      return this;
    }

    public Report batchP99(Duration slow) {
      batchP99 = slow;
      return this;
    }

    public WorkerReport report() {
      return new WorkerReport(
          WorkerReport.VERSION,
          "security",
          "dns",
          "detector",
          pod,
          restart,
          "hamstring_security_" + pod + "_" + restart,
          "hamstring_security_dns_detector_" + pod + "_" + restart,
          at,
          startedAt,
          WorkerReport.WorkerState.RUNNING,
          true,
          true,
          recoveryInProgress,
          1,
          memberId,
          1,
          partitions,
          new Rebalances(1, 0, 0, T0.minusSeconds(60), "assigned"),
          new Latencies(
              pollIntervalMax, Duration.ZERO, Duration.ZERO, batchP50, batchP99, batchP99),
          new Counters(
              recordsIn,
              recordsOut,
              0,
              commits,
              aborts,
              0,
              0,
              filtered,
              invalid,
              deadLettered,
              0,
              Map.of()),
          lastCommitAt,
          recoveries,
          role,
          null,
          deadLettered == 0
              ? null
              : new WorkerReport.PoisonRecord("in", 4, 17, "IllegalArgumentException: bad"),
          invalid == 0 ? null : "domain_name: missing",
          diagnostics,
          null);
    }
  }
}
