package io.hamstring.recovery.partition;

import io.hamstring.contract.Backoff;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;

/**
 * The failures of a partition's calls without records. They outlast an assignment, because a worker
 * leaves its group while its sidecar restarts. Used by the loop thread only.
 *
 * <p>After a failed call, or an output that Kafka has refused, the next call gets one entry. The
 * size doubles with each commit, so the entries before the failing one are committed. That entry
 * blocks the partition after {@code onPoison.maxAttempts}, and is retried indefinitely.
 */
final class DueRetries {

  private static final int MAX_ENTRIES = 4_096;

  private int entries = MAX_ENTRIES;

  /** Identifies the entry that has failed; null if none has. */
  private String failing;

  /** How many more calls get one entry and run alone, because the sidecar has crashed. */
  private int isolatedCalls;

  private int failures;
  private long retryAt;
  private PartitionWait block;

  /** The maximum number of entries in the next call. */
  int entries() {
    return entries;
  }

  /** Whether each call waits for the commit of all earlier work. */
  boolean isNarrowed() {
    return entries < MAX_ENTRIES;
  }

  /** Gives the next call one entry. Returns false if the latest call had only one. */
  boolean narrow() {
    boolean hadSeveral = entries > 1;
    entries = 1;
    return hadSeveral;
  }

  /**
   * Keeps the size at one for the entries of a call during which the sidecar has crashed. A search
   * with growing calls would crash it several more times.
   */
  void isolate(int entriesOfCall) {
    isolatedCalls = Math.max(isolatedCalls, entriesOfCall);
  }

  boolean isIsolated() {
    return isolatedCalls > 0;
  }

  /**
   * Counts a failure of a single entry.
   *
   * @param isCrash whether the sidecar has crashed, which disturbs the other partitions too
   */
  void failed(String entry, PartitionWait reason, boolean isCrash, OnPoison onPoison, long now) {
    forgetUnless(entry);
    failing = entry;
    int blocks = ++failures - onPoison.maxAttempts() + 1;
    var retry = onPoison.retry();
    var delay =
        blocks > 0
            ? (isCrash ? FailureHistory.WHILE_CRASHING : FailureHistory.WHILE_BLOCKED).after(blocks)
            : new Backoff(retry.delay(), retry.maxDelay()).after(failures);
    retryAt = now + delay.toNanos();
    block = blocks > 0 ? reason : null;
  }

  boolean hasFailed() {
    return failing != null;
  }

  boolean isBackingOff(long now) {
    return hasFailed() && now - retryAt < 0;
  }

  /** Why the failing entry blocks the partition; null while it has attempts left. */
  PartitionWait block() {
    return block;
  }

  /** Forgets the failures of any other entry, which another worker may have passed. */
  void forgetUnless(String entry) {
    if (!entry.equals(failing)) {
      forget();
    }
  }

  void committed() {
    isolatedCalls = Math.max(0, isolatedCalls - 1);
    entries = isIsolated() ? 1 : Math.min(MAX_ENTRIES, 2 * entries);
    forget();
  }

  private void forget() {
    failing = null;
    failures = 0;
    block = null;
  }
}
