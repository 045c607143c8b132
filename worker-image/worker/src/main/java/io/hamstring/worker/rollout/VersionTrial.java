package io.hamstring.worker.rollout;

import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The trial of a worker whose version differs from the one that is known to work. Its pod is ready,
 * so that Kubernetes ends an old one, only after it has committed records or while none waits. If
 * it fails instead, it leaves its partitions to the old workers and tries again later. One thread
 * calls {@link #update}; any thread may ask for the results.
 */
public final class VersionTrial {

  /** Longer than a heartbeat interval, after which a new member has its partitions. */
  static final Duration QUIET_TIME = Duration.ofSeconds(7);

  /** The other partitions may prove the version meanwhile. */
  static final Duration MAX_TROUBLE = Duration.ofSeconds(5);

  /** A worker without partitions delays no record, and its sidecar may still be starting. */
  static final Duration MAX_TROUBLE_WITHOUT_PARTITIONS = Duration.ofSeconds(25);

  /** For the first commit, and before the next attempt. Both double with each failure. */
  static final Duration FIRST_WAIT = Duration.ofSeconds(40);

  private static final int MAX_DOUBLINGS = 4;

  /** Waiting does not end these failures. */
  private static final Set<FailureKind> NEED_A_PERSON =
      Set.of(FailureKind.NOT_AUTHORIZED, FailureKind.MISCONFIGURED);

  private static final Logger LOG = LoggerFactory.getLogger(VersionTrial.class);

  /** What a trial does to its worker. */
  public interface Worker {

    void assignRole(WorkerRole role);

    /** The committed offsets of the whole group; empty if they are unknown. */
    Optional<Map<Partition, Long>> committedOffsets();

    /** Takes a partition from the member that has it. */
    void takeOver(Partition partition);
  }

  /** What the worker is doing, as far as it matters here. */
  private enum Activity {
    JOINING,
    WITHOUT_PARTITIONS,
    IDLE,
    PROCESSING,
    IN_TROUBLE
  }

  private final String template;
  private final Duration batchTimeout;
  private final Worker worker;

  private Activity activity = Activity.JOINING;
  private long activitySince;
  private Map<Partition, Long> earlierOffsets;
  private int failures;
  private int takeovers;
  private Long withdrawnAt;

  private volatile boolean isPassed;
  private volatile boolean isIdle;
  private volatile WorkerProblem failure;

  /**
   * Starts a trial.
   *
   * @param batchTimeout how long records may wait until their batch is full
   */
  public VersionTrial(String template, Duration batchTimeout, Worker worker) {
    this.template = template;
    this.batchTimeout = batchTimeout;
    this.worker = worker;
  }

  public boolean isPassed() {
    return isPassed;
  }

  /** Whether an old worker may end. */
  public boolean isReady() {
    return isPassed || isIdle;
  }

  /** Why the last attempt has failed, until one succeeds. */
  public Optional<WorkerProblem> failure() {
    return Optional.ofNullable(failure);
  }

  /** Takes the next step. {@code now} is monotonic, in nanoseconds. */
  public void update(WorkerReport report, RolloutState rollout, long now) {
    if (report.counters().recordsIn() > 0
        || rollout.accepts(template)
        || isBlockedLikeOldWorkers(report, rollout)) {
      LOG.info("the trial of the worker's version has ended");
      failure = null;
      isPassed = true;
      worker.assignRole(WorkerRole.ACTIVE);
    } else if (withdrawnAt != null && now - withdrawnAt < waitAfter(failures - 1).toNanos()) {
      // The role expires unless it is assigned again.
      worker.assignRole(WorkerRole.STANDBY);
    } else {
      withdrawnAt = null;
      if (report.role() != WorkerRole.ACTIVE) {
        worker.assignRole(WorkerRole.ACTIVE);
      }
      observe(report, now);
    }
  }

  /** The change may be the one that handles this record. */
  private static boolean isBlockedLikeOldWorkers(WorkerReport report, RolloutState rollout) {
    return report.partitions().stream()
        .flatMap(partition -> RolloutState.recordId(partition).stream())
        .anyMatch(rollout.blocked()::contains);
  }

  private void observe(WorkerReport report, long now) {
    var trouble = troubleIn(report);
    var current = trouble.isPresent() ? Activity.IN_TROUBLE : activityIn(report);
    if (current != activity) {
      activity = current;
      activitySince = now;
      earlierOffsets = null;
    }
    var lasted = Duration.ofNanos(now - activitySince);
    switch (activity) {
      case IN_TROUBLE -> onTrouble(report, trouble.orElseThrow(), lasted, now);
      case PROCESSING -> {
        var limit = waitAfter(failures).plus(batchTimeout);
        if (lasted.compareTo(limit) >= 0) {
          withdraw(report, "has committed no record within " + DurationFormat.format(limit), now);
        }
      }
      case IDLE -> {
        if (lasted.compareTo(QUIET_TIME) >= 0) {
          becomeIdle();
        }
      }
      case WITHOUT_PARTITIONS -> findRecords(lasted, now);
      default -> {}
    }
  }

  private void onTrouble(WorkerReport report, String trouble, Duration lasted, long now) {
    if (report.partitions().isEmpty()) {
      if (NEED_A_PERSON.contains(report.recovery().cause())
          || lasted.compareTo(MAX_TROUBLE_WITHOUT_PARTITIONS) >= 0) {
        fail(report, trouble);
      }
    } else if (lasted.compareTo(MAX_TROUBLE) >= 0) {
      withdraw(report, trouble, now);
    }
  }

  /** If other members commit records, the worker takes one of their partitions. */
  private void findRecords(Duration lasted, long now) {
    if (isIdle) {
      return;
    }
    if (earlierOffsets == null) {
      earlierOffsets = worker.committedOffsets().orElse(null);
      activitySince = now;
    } else if (lasted.compareTo(QUIET_TIME.multipliedBy(1L << Math.min(takeovers, MAX_DOUBLINGS)))
        >= 0) {
      var earlier = earlierOffsets;
      earlierOffsets = null;
      worker.committedOffsets().ifPresent(offsets -> takeOverIfMoved(earlier, offsets));
    }
  }

  private void takeOverIfMoved(Map<Partition, Long> earlier, Map<Partition, Long> offsets) {
    offsets.keySet().stream()
        .filter(partition -> !offsets.get(partition).equals(earlier.get(partition)))
        .sorted()
        .findFirst()
        .ifPresentOrElse(
            partition -> {
              takeovers++;
              worker.takeOver(partition);
            },
            this::becomeIdle);
  }

  private void becomeIdle() {
    failure = null;
    isIdle = true;
  }

  private void fail(WorkerReport report, String reason) {
    isIdle = false;
    var since = failure == null ? report.at() : failure.since();
    failure = new WorkerProblem(WorkerProblem.Kind.TRIAL_FAILED, reason, since);
  }

  private void withdraw(WorkerReport report, String reason, long now) {
    fail(report, reason);
    LOG.warn(
        "the worker {}; it leaves its partitions to the old version and tries again in {}",
        reason,
        DurationFormat.format(waitAfter(failures)));
    failures++;
    takeovers = 0;
    withdrawnAt = now;
    activity = Activity.JOINING;
    worker.assignRole(WorkerRole.STANDBY);
  }

  private static Duration waitAfter(int earlierFailures) {
    return FIRST_WAIT.multipliedBy(1L << Math.min(earlierFailures, MAX_DOUBLINGS));
  }

  private static Activity activityIn(WorkerReport report) {
    if (!report.ready() || report.role() != WorkerRole.ACTIVE) {
      return Activity.JOINING;
    }
    if (report.partitions().isEmpty()) {
      return Activity.WITHOUT_PARTITIONS;
    }
    return report.partitions().stream().allMatch(VersionTrial::hasNothingToDo)
        ? Activity.IDLE
        : Activity.PROCESSING;
  }

  private static boolean hasNothingToDo(PartitionReport partition) {
    return partition.committed() >= 0
        && partition.oldestRecordAt() == null
        && partition.waiting() == null;
  }

  private static Optional<String> troubleIn(WorkerReport report) {
    return report.partitions().stream()
        .filter(partition -> partition.waitsFor(WaitReason.POISON_RECORD))
        .findFirst()
        .map(
            partition ->
                "fails at offset %d of %s-%d: %s"
                    .formatted(
                        partition.waiting().offset(),
                        partition.topic(),
                        partition.partition(),
                        partition.waiting().detail()))
        .or(
            () ->
                Optional.ofNullable(report.recovery())
                    .map(
                        recovery ->
                            "fails with "
                                + recovery.cause()
                                + (recovery.detail() == null ? "" : ": " + recovery.detail())));
  }
}
