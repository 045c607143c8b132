package io.hamstring.contract.report;

import io.hamstring.contract.FailureKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The state of a worker at one moment ({@code GET /report}). Metrics and logs use the same names.
 * Counters start at zero with each container start. Fields that do not apply are null. Failure
 * kinds that this version does not know are left out.
 *
 * @param at when the worker's loop wrote this report, by the worker's clock; does not advance while
 *     the loop hangs
 * @param recovery the current recovery, or null
 * @param assignmentEpoch local counter of assignment changes
 * @param memberId member ID in the consumer group, or null
 * @param generation generation or member epoch of the group, or -1
 * @param lastCommitAt when the last transaction was committed, or null
 * @param recoveries the last 32 recoveries, oldest first
 * @param role role of the worker; {@link WorkerRole#ACTIVE} if the report contains none
 * @param memory null if the report contains none
 * @param lastPoisonRecord the last record that was written to the dead-letter topic or skipped, or
 *     null
 * @param lastBrokenRule the validation rule that the last invalid record broke, or null
 * @param diagnostics {@link Diagnostics#NONE} if the report contains none
 * @param extensions {@link ReportExtensions#NONE} if the report contains none
 */
public record WorkerReport(
    int version,
    String namespace,
    String pipeline,
    String stage,
    String pod,
    long restart,
    String instanceId,
    String transactionalId,
    Instant at,
    Instant startedAt,
    WorkerState state,
    boolean live,
    boolean ready,
    RecoveryInProgress recovery,
    long assignmentEpoch,
    String memberId,
    int generation,
    List<PartitionReport> partitions,
    Rebalances rebalances,
    Latencies latencies,
    Counters counters,
    Instant lastCommitAt,
    List<RecoveryReport> recoveries,
    WorkerRole role,
    Memory memory,
    PoisonRecord lastPoisonRecord,
    String lastBrokenRule,
    Diagnostics diagnostics,
    ReportExtensions extensions) {

  public static final int VERSION = 1;

  public WorkerReport {
    partitions = List.copyOf(partitions);
    recovery = recovery == null || recovery.cause() == null ? null : recovery;
    recoveries = recoveries.stream().filter(ended -> ended.cause() != null).toList();
    role = role == null ? WorkerRole.ACTIVE : role;
    diagnostics = diagnostics == null ? Diagnostics.NONE : diagnostics;
    extensions = extensions == null ? ReportExtensions.NONE : extensions;
  }

  /**
   * Identifies the process, and so the counters. Unlike {@link #instanceId} and {@link #restart},
   * it does not change when the worker is fenced.
   */
  public String processId() {
    return pod + "/" + startedAt;
  }

  /** This report with another readiness, and with additional problems. */
  public WorkerReport with(boolean isReady, List<WorkerProblem> moreProblems) {
    return with(isReady, diagnostics.withTrial(diagnostics.trial(), moreProblems));
  }

  /** This report with another readiness and other diagnostics. */
  public WorkerReport with(boolean isReady, Diagnostics other) {
    return with(isReady, other, extensions);
  }

  /** This report with other extensions. */
  public WorkerReport with(ReportExtensions other) {
    return with(ready, diagnostics, other);
  }

  private WorkerReport with(
      boolean isReady, Diagnostics otherDiagnostics, ReportExtensions otherExtensions) {
    return new WorkerReport(
        version,
        namespace,
        pipeline,
        stage,
        pod,
        restart,
        instanceId,
        transactionalId,
        at,
        startedAt,
        state,
        live,
        isReady,
        recovery,
        assignmentEpoch,
        memberId,
        generation,
        partitions,
        rebalances,
        latencies,
        counters,
        lastCommitAt,
        recoveries,
        role,
        memory,
        lastPoisonRecord,
        lastBrokenRule,
        otherDiagnostics,
        otherExtensions);
  }

  /** The memory for records that are not committed, and for their results, in bytes. */
  public record Memory(long used, long limit) {}

  public record PoisonRecord(String topic, int partition, long offset, String reason) {}

  public enum WorkerState {
    /** Opening its clients for the first time. */
    STARTING,
    /** Processing records, or about to join the group. */
    RUNNING,
    /** Carrying out a recovery plan. */
    RECOVERING,
    /** Finishing its batches before it leaves the group. */
    STOPPING,
    /** Has left the group for good. */
    STOPPED
  }

  /**
   * @param code the general code of {@code cause} if there is no specific one
   * @param detail error message of the client, or null
   * @param plan remaining steps, such as {@code OpenConsumer}; the first one is running
   * @param attempt number of consecutive attempts, from 1
   */
  public record RecoveryInProgress(
      FailureKind cause,
      ProblemCode code,
      String detail,
      List<String> plan,
      int attempt,
      Instant since) {

    public RecoveryInProgress {
      code = code == null ? ProblemCode.firstOf(cause) : code;
      detail = Details.bounded(detail);
      plan = List.copyOf(plan);
    }

    public ProblemCode general() {
      return ProblemCode.firstOf(cause);
    }
  }

  /**
   * @param assignedAt since when the worker has had the partition, or null
   * @param position next offset to fetch, or -1
   * @param committed committed offset, or -1
   * @param queued fetched records that are not in a batch yet
   * @param oldestRecordAt timestamp of the oldest uncommitted record, or null
   * @param waiting why the worker cannot continue in this partition, or null
   */
  public record PartitionReport(
      String topic,
      int partition,
      long epoch,
      Instant assignedAt,
      long position,
      long committed,
      int queued,
      int inWork,
      boolean paused,
      Instant oldestRecordAt,
      PartitionWait waiting) {

    public boolean waitsFor(WaitReason reason) {
      return waiting != null && waiting.reason() == reason;
    }
  }

  /**
   * A partition in which the worker cannot continue. The other partitions are not affected.
   *
   * @param offset offset of the record at which the worker waits, or -1
   * @param detail what happened, or null
   * @param cause the general code; null if {@code reason} describes the wait fully
   * @param code the general code if there is no specific one
   * @param endOffset the offset after a record batch that can only be skipped as a whole; otherwise
   *     null
   */
  public record PartitionWait(
      WaitReason reason,
      long offset,
      String detail,
      Instant since,
      ProblemCode cause,
      Long endOffset,
      ProblemCode code) {

    public PartitionWait {
      cause = ProblemCode.ifWait(cause);
      code = code == null ? general(reason, cause) : code;
      detail = Details.bounded(detail);
    }

    /** Creates a wait that its reason describes fully. */
    public PartitionWait(WaitReason reason, long offset, String detail, Instant since) {
      this(reason, offset, detail, since, null, null, null);
    }

    /** Creates a wait with this general code. */
    public static PartitionWait of(ProblemCode cause, long offset, String detail, Instant since) {
      return new PartitionWait(cause.waitReason(), offset, detail, since, cause, null, null);
    }

    /** The same wait for all records of a batch that ends before {@code end}. */
    public PartitionWait upTo(long end) {
      return new PartitionWait(reason, offset, detail, since, cause, end, code);
    }

    /** This wait with a specific code. */
    public PartitionWait withCode(ProblemCode specific) {
      return new PartitionWait(reason, offset, detail, since, cause, endOffset, specific);
    }

    /** The general code of the cause, or else of the reason. */
    public ProblemCode general() {
      return general(reason, cause);
    }

    private static ProblemCode general(WaitReason reason, ProblemCode cause) {
      var code = cause == null ? ProblemCode.firstOf(reason) : cause;
      return code == null ? ProblemCode.UNKNOWN_WAIT : code;
    }
  }

  /** Why a partition is blocked. A {@link ProblemCode} gives the cause in more detail. */
  public enum WaitReason {
    /** A person has to decide about a poison record, because there is no dead-letter topic. */
    POISON_RECORD,
    /** The dead-letter topic is missing or rejects records. */
    DEAD_LETTER_TOPIC,
    /** An open transaction of another worker may change the committed offset. */
    UNSTABLE_OFFSET,
    /** The leader of the partition does not answer. */
    LEADER
  }

  /**
   * @param lastAt time of the last one, or null
   * @param lastReason {@code assigned}, {@code revoked} or {@code lost}, or null
   */
  public record Rebalances(
      long count, long lost, long revoked, Instant lastAt, String lastReason) {}

  /**
   * Latencies of the last few hundred commits and batches. Values older than a minute and two
   * {@code maxPollInterval} do not count. Zero if there are none.
   *
   * @param pollIntervalMax longest time between two polls in the last minute
   * @param batchMax longest batch since the container started
   */
  public record Latencies(
      Duration pollIntervalMax,
      Duration commitP50,
      Duration commitP99,
      Duration batchP50,
      Duration batchP99,
      Duration batchMax) {}

  /**
   * Counters since the container started. Records are counted when their transaction is committed.
   *
   * @param filtered records that the stage dropped as not relevant
   * @param invalid records that failed a validation rule of the stage
   * @param skipped poison records that were skipped because the pipeline is configured so
   */
  public record Counters(
      long recordsIn,
      long recordsOut,
      long batches,
      long commits,
      long aborts,
      long staleBatches,
      long commitsRefused,
      long filtered,
      long invalid,
      long deadLettered,
      long skipped,
      Map<FailureKind, Long> recoveries) {

    public Counters {
      recoveries =
          recoveries.entrySet().stream()
              .filter(counted -> counted.getKey() != null)
              .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }
  }

  /**
   * @param took time until the group assigned partitions again; if the worker stayed in the group,
   *     until the last step was done
   */
  public record RecoveryReport(
      Instant at, FailureKind cause, ProblemCode code, String detail, int attempts, Duration took) {

    public RecoveryReport {
      code = code == null ? ProblemCode.firstOf(cause) : code;
      detail = Details.bounded(detail);
    }

    public ProblemCode general() {
      return ProblemCode.firstOf(cause);
    }
  }
}
