package io.hamstring.operator.fencing;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.fencing.GroupProgress.Offsets;
import io.hamstring.operator.telemetry.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The evidence against one group member that is unresponsive or has lost its connection to Kafka.
 *
 * <p>Time is measured by counting checks instead of reading a clock, and a check counts only if
 * another worker and Kafka responded to it. An operator that is starved of CPU or disconnected
 * therefore waits longer before fencing.
 */
public final class Suspicion {

  /**
   * The interval between checks. The first check counts as a full interval too, because the worker
   * has already had this long to respond.
   */
  public static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /**
   * The time within which all workers are expected to recover from a broker failure. If another
   * worker had to recover within this time, Kafka may be at fault instead of the suspected worker.
   */
  private static final Duration RECOVERY_TIME = Duration.ofMinutes(1);

  private static final Duration RECENT_COMMIT = Duration.ofSeconds(5);

  private final String pod;
  private final long restart;
  private final boolean hasLostKafka;
  private final Map<Partition, Long> committed = new HashMap<>();
  private final Map<Partition, Long> publishedTimes = new HashMap<>();
  // For each partition with pending records, when these records began to wait. The time is a value
  // of silence(), not a clock time.
  private final Map<Partition, Duration> waitingSince = new HashMap<>();
  private Duration age = Duration.ZERO;
  private Duration silence = Duration.ZERO;
  private Instant checkedAt = Instant.EPOCH;
  private boolean hasCommitted;

  Suspicion(String pod, long restart, boolean hasLostKafka) {
    this.pod = pod;
    this.restart = restart;
    this.hasLostKafka = hasLostKafka;
  }

  /** Whether the worker itself reports that the brokers are not responding to it. */
  static boolean reportsLostKafka(WorkerReport report) {
    return ReportedProblem.find(report, ProblemCode.TRANSPORT_LOST, ProblemCode.COMMIT_IN_DOUBT)
        .isPresent();
  }

  /**
   * Whether the worker reports that it has lost its connection to Kafka, or that no broker has
   * responded for a while. A rebalance can also cause the second kind of report.
   */
  static boolean missesKafka(WorkerReport report) {
    return reportsLostKafka(report)
        || ReportedProblem.find(report, ProblemCode.NO_BROKER_ANSWERS).isPresent();
  }

  public String pod() {
    return pod;
  }

  /** Whether this report from the suspected worker clears the suspicion. */
  public boolean isRefutedBy(WorkerReport own) {
    return !hasLostKafka || !missesKafka(own);
  }

  /**
   * Whether a report from another worker shows that the problem is limited to the suspected worker.
   */
  public boolean isSupportedBy(WorkerReport other) {
    return !reportsLostKafka(other) && (!hasLostKafka || commitsWithoutRecoveries(other));
  }

  private static boolean commitsWithoutRecoveries(WorkerReport worker) {
    var stableSince = worker.at().minus(RECOVERY_TIME);
    return worker.lastCommitAt() != null
        && worker.lastCommitAt().isAfter(worker.at().minus(RECENT_COMMIT))
        && worker.recoveries().stream().allMatch(recovery -> recovery.at().isBefore(stableSince));
  }

  /**
   * Records a check that lacks a response from Kafka or from another worker. This resets {@link
   * #stall}: the outage may be a general one, so a missing commit proves nothing about the
   * suspected worker.
   */
  void onInconclusiveCheck() {
    age = age.plus(CHECK_INTERVAL);
    waitingSince.clear();
  }

  /**
   * Records a conclusive check, given the offsets of the worker's partitions and the partitions
   * that have pending work. A later event time at the same offset also shows that the worker runs.
   */
  void onCheck(
      Map<Partition, Offsets> offsets,
      Map<Partition, Long> times,
      Set<Partition> waiting,
      Instant at) {
    age = age.plus(CHECK_INTERVAL);
    silence = silence.plus(CHECK_INTERVAL);
    checkedAt = at;
    offsets.forEach(
        (partition, now) -> {
          var before = committed.put(partition, now.committed());
          hasCommitted |= before != null && before != now.committed();
          var time = times.get(partition);
          var earlier = time == null ? null : publishedTimes.putIfAbsent(partition, time);
          hasCommitted |= earlier != null && time > earlier;
        });
    waitingSince.keySet().retainAll(waiting);
    waiting.forEach(partition -> waitingSince.putIfAbsent(partition, silence));
  }

  /** The longest time for which records of one partition have waited without a commit. */
  Duration stall() {
    return silence.minus(
        waitingSince.values().stream().min(Comparator.naturalOrder()).orElse(silence));
  }

  /**
   * How long the worker has been under suspicion, counting only the checks to which another worker
   * and Kafka responded.
   */
  Duration silence() {
    return silence;
  }

  /** The total duration of all checks, including the inconclusive ones. */
  Duration age() {
    return age;
  }

  Instant checkedAt() {
    return checkedAt;
  }

  long restart() {
    return restart;
  }

  boolean hasLostKafka() {
    return hasLostKafka;
  }

  boolean hasCommitted() {
    return hasCommitted;
  }
}
