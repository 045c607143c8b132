package io.hamstring.recovery.context;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.Details;
import io.hamstring.contract.report.WorkerReport.Counters;
import io.hamstring.contract.report.WorkerReport.Latencies;
import io.hamstring.contract.report.WorkerReport.PoisonRecord;
import io.hamstring.contract.report.WorkerReport.Rebalances;
import io.hamstring.contract.report.WorkerReport.RecoveryReport;
import io.hamstring.recovery.context.LoopObserver.Latency;
import io.hamstring.recovery.context.LoopObserver.PauseReason;
import io.hamstring.recovery.context.LoopObserver.RebalanceReason;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.RejectedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Counters and latencies for the worker's report. Used by the loop thread only. */
public final class LoopMetrics {

  /** The rule of a late record that was dead-lettered or skipped. */
  public static final String LATE_RULE = "late";

  private static final int RECOVERIES_KEPT = 32;
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final int MAX_REASON_LENGTH = 300;

  /** The loop also polls during a batch, so a longer gap means that the process was frozen. */
  private final long freezeThreshold;

  private final LatencyPercentiles commitLatencies;
  private final LatencyPercentiles batchLatencies;
  private final LastMinuteMaximum pollIntervals = new LastMinuteMaximum();
  private final LastMinuteMaximum recordAges = new LastMinuteMaximum();
  private final Map<FailureKind, Long> recoveries = new EnumMap<>(FailureKind.class);
  private final ArrayDeque<RecoveryReport> latestRecoveries = new ArrayDeque<>();
  private long recordsIn;
  private long recordsOut;
  private long batchCount;
  private long commitCount;
  private long aborts;
  private long staleBatches;
  private long refusedCommits;
  private long filtered;
  private long invalid;
  private long deadLettered;
  private long skipped;
  private long batchMax;
  private long lastPoll;
  private long lastFreezeEnd;
  private LoopObserver observer = LoopObserver.NONE;
  private RebalanceReason nextRebalance = RebalanceReason.JOINED;

  public final OffsetJumps offsetJumps = new OffsetJumps();

  private Rebalances rebalances = new Rebalances(0, 0, 0, null, null);

  /** When the last transaction was committed, or null. */
  private Instant lastCommitAt;

  /** The last record that was given up, or null. */
  private PoisonRecord lastPoisonRecord;

  /** The rule that the last invalid record broke, or null. */
  private String lastBrokenRule;

  /**
   * @param maxPollInterval longest possible duration of a batch; latencies are kept for twice as
   *     long, so that slow stages always have some
   */
  public LoopMetrics(Duration maxPollInterval) {
    freezeThreshold = maxPollInterval.dividedBy(2).toNanos();
    var twiceMaxPollInterval = maxPollInterval.multipliedBy(2);
    var maxAge = twiceMaxPollInterval.compareTo(MINUTE) < 0 ? MINUTE : twiceMaxPollInterval;
    commitLatencies = new LatencyPercentiles(maxAge);
    batchLatencies = new LatencyPercentiles(maxAge);
  }

  public void observe(LoopObserver next) {
    observer = next;
  }

  public void recordPause(Partition partition, PauseReason reason, long nanos) {
    observer.paused(partition, reason, nanos);
  }

  /** The worker itself causes the next assignment. */
  public void expectRebalance(RebalanceReason reason) {
    nextRebalance = reason;
  }

  public void recordAssignment(Instant at) {
    recordRebalance("assigned", false, false, at);
    observer.rebalanced(nextRebalance);
    nextRebalance = RebalanceReason.GROUP_CHANGED;
  }

  public void recordPoll(long now) {
    noteFreeze(now);
    if (lastPoll != 0) {
      observer.took(Latency.POLL_INTERVAL, now - lastPoll);
      pollIntervals.add(now - lastPoll, now);
    }
    lastPoll = now;
  }

  private void noteFreeze(long now) {
    if (lastPoll != 0 && now - lastPoll > freezeThreshold) {
      lastFreezeEnd = now;
    }
  }

  public void pollingStopped() {
    lastPoll = 0;
  }

  /** The percentiles show the speed of the stage, so they leave out a batch that was frozen. */
  public void recordBatch(long duration, long now) {
    observer.took(Latency.BATCH, duration);
    noteFreeze(now);
    if (lastFreezeEnd == 0 || now - lastFreezeEnd >= duration) {
      batchLatencies.add(duration, now);
    }
    batchMax = Math.max(batchMax, duration);
  }

  public void recordCommit(long startedAt, Instant at, long now) {
    commitCount++;
    observer.took(Latency.COMMIT, now - startedAt);
    commitLatencies.add(now - startedAt, now);
    lastCommitAt = at;
  }

  public void recordCommittedBatch(
      int inputs, int outputs, List<RecordWithoutOutput> withoutOutput) {
    batchCount++;
    recordsIn += inputs;
    recordsOut += outputs;
    withoutOutput.forEach(this::countOutcome);
  }

  /** Whole seconds are exact enough, and keep the number of remembered values small. */
  public void recordAge(long timestamp, Instant at, long now) {
    if (timestamp >= 0) {
      long millis = Math.max(0, at.toEpochMilli() - timestamp);
      observer.took(Latency.RECORD_AGE, TimeUnit.MILLISECONDS.toNanos(millis));
      recordAges.add(TimeUnit.SECONDS.toNanos(millis / 1_000), now);
    }
  }

  public Duration recordAgeMax(long now) {
    return recordAges.get(now);
  }

  private void countOutcome(RecordWithoutOutput recordWithoutOutput) {
    switch (recordWithoutOutput.outcome()) {
      case FILTERED -> filtered++;
      case INVALID -> {
        invalid++;
        lastBrokenRule = Details.bounded(recordWithoutOutput.rule());
      }
      case DEAD_LETTERED -> deadLettered += isLate(recordWithoutOutput) ? 0 : 1;
      case SKIPPED -> skipped += isLate(recordWithoutOutput) ? 0 : 1;
      case DELIVERED -> recordsOut++;
    }
  }

  /** Late records have their own counter, because trials and alerts take these for failures. */
  private static boolean isLate(RecordWithoutOutput givenUp) {
    return givenUp.rule().equals(LATE_RULE);
  }

  public void recordPoisonRecord(RejectedRecord rejected) {
    var record = rejected.record();
    var reason = String.valueOf(rejected.reason());
    lastPoisonRecord =
        new PoisonRecord(
            record.partition().topic(),
            record.partition().number(),
            record.offset(),
            reason.substring(0, Math.min(MAX_REASON_LENGTH, reason.length())));
  }

  public void recordAbort(FailureKind kind) {
    aborts++;
    refusedCommits += kind == FailureKind.COMMIT_REFUSED ? 1 : 0;
  }

  public void recordStaleBatches(int count) {
    staleBatches += count;
  }

  public void recordRebalance(String reason, boolean revoked, boolean lost, Instant at) {
    rebalances =
        new Rebalances(
            rebalances.count() + 1,
            rebalances.lost() + (lost ? 1 : 0),
            rebalances.revoked() + (revoked ? 1 : 0),
            at,
            reason);
  }

  void recordRecoveryStart(FailureKind kind) {
    recoveries.merge(kind, 1L, Long::sum);
  }

  void recordRecoveryEnd(RecoveryReport report) {
    latestRecoveries.addLast(report);
    if (latestRecoveries.size() > RECOVERIES_KEPT) {
      latestRecoveries.removeFirst();
    }
  }

  public Rebalances rebalances() {
    return rebalances;
  }

  public Instant lastCommitAt() {
    return lastCommitAt;
  }

  public PoisonRecord lastPoisonRecord() {
    return lastPoisonRecord;
  }

  public String lastBrokenRule() {
    return lastBrokenRule;
  }

  public List<RecoveryReport> recoveries() {
    return List.copyOf(latestRecoveries);
  }

  public Latencies latencies(long now) {
    return new Latencies(
        pollIntervals.get(now),
        commitLatencies.percentile(0.5, now),
        commitLatencies.percentile(0.99, now),
        batchLatencies.percentile(0.5, now),
        batchLatencies.percentile(0.99, now),
        Duration.ofNanos(batchMax));
  }

  public Counters counters() {
    return new Counters(
        recordsIn,
        recordsOut,
        batchCount,
        commitCount,
        aborts,
        staleBatches,
        refusedCommits,
        filtered,
        invalid,
        deadLettered,
        skipped,
        recoveries);
  }

  /** Percentiles of recent durations. Used by one thread. */
  static final class LatencyPercentiles {

    private static final int CAPACITY = 512;

    private final long maxAge;
    private final long[] nanos = new long[CAPACITY];
    private final long[] addedAt = new long[CAPACITY];
    private int next;
    private int count;

    /**
     * @param maxAge how long a duration counts
     */
    LatencyPercentiles(Duration maxAge) {
      this.maxAge = maxAge.toNanos();
    }

    void add(long duration, long now) {
      nanos[next] = duration;
      addedAt[next] = now;
      next = (next + 1) % CAPACITY;
      count = Math.min(count + 1, CAPACITY);
    }

    /**
     * Zero if there is no duration.
     *
     * @param share from 0 to 1, such as 0.99
     */
    Duration percentile(double share, long now) {
      var recent = new long[count];
      int recentCount = 0;
      for (int i = 0; i < count; i++) {
        if (now - addedAt[i] <= maxAge) {
          recent[recentCount++] = nanos[i];
        }
      }
      if (recentCount == 0) {
        return Duration.ZERO;
      }
      Arrays.sort(recent, 0, recentCount);
      return Duration.ofNanos(
          recent[(int) Math.min(recentCount - 1, Math.floor(share * recentCount))]);
    }
  }

  /** The longest duration of the last minute. Used by one thread. */
  static final class LastMinuteMaximum {

    private record Entry(long duration, long addedAt) {}

    /** The longest duration, then the longest one after it, and so on. */
    private final ArrayDeque<Entry> longest = new ArrayDeque<>();

    void add(long duration, long now) {
      while (!longest.isEmpty() && longest.peekLast().duration <= duration) {
        longest.pollLast();
      }
      longest.addLast(new Entry(duration, now));
    }

    /** Zero if there is none. */
    Duration get(long now) {
      while (!longest.isEmpty() && now - longest.peekFirst().addedAt >= MINUTE.toNanos()) {
        longest.pollFirst();
      }
      return longest.isEmpty() ? Duration.ZERO : Duration.ofNanos(longest.peekFirst().duration);
    }
  }
}
