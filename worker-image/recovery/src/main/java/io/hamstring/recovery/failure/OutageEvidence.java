package io.hamstring.recovery.failure;

import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.Call;
import io.hamstring.recovery.partition.CallOutcome;
import io.hamstring.recovery.partition.FailureHistory.Lane;
import io.hamstring.recovery.partition.FailureHistory.Run;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.InputRecord;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Distinguishes a bad record from an outage, based on the results of the worker's other records.
 * Used by the loop thread only.
 *
 * <p>A record is proven bad if it fails both before and after another record succeeds. If a record
 * succeeds after exhausting its attempts, there was an outage.
 *
 * <p>A record is also proven bad if it fails after the success and all of the following hold:
 *
 * <ul>
 *   <li>The previous record with the same key failed with the same exception before the success.
 *   <li>No other record has started failing since the last success.
 *   <li>The last success happened within the outage tolerance, or belongs to a later record of the
 *       partition.
 * </ul>
 */
final class OutageEvidence {

  private final AssignedPartitions partitions;
  private final long toleranceNanos;
  private boolean stageHasOutputs;

  /** The start time of the most recent call whose result proved that there is no outage. */
  private long latestSuccess;

  OutageEvidence(
      AssignedPartitions partitions, Duration tolerance, boolean stageHasOutputs, long now) {
    this.partitions = partitions;
    this.toleranceNanos = tolerance.toNanos();
    this.stageHasOutputs = stageHasOutputs;
    this.latestSuccess = now;
  }

  /**
   * The start time of the most recent call whose result proved that there is no outage. Callers
   * compare two values to detect a new success.
   */
  long latestSuccess() {
    return latestSuccess;
  }

  void callStarted(Call call) {
    call.successBefore = latestSuccess;
  }

  /** Updates the evidence with the results of a call. */
  void callEnded(PartitionState partition, Call call, CallOutcome outcome) {
    var history = partition.failures();
    int done = outcome.finishedRecords();
    for (int i = 0; i < done && !history.runs.isEmpty(); i++) {
      var record = call.records.get(i);
      // The success of a reprocessed record does not clear the failures of later records.
      history.runs.computeIfPresent(
          Lane.of(record),
          (_, runs) -> {
            runs.headMap(record.offset(), true).clear();
            return runs.isEmpty() ? null : runs;
          });
    }
    if (done > 0
        && history.succeeded(call.firstRecord().offset(), call.records.get(done - 1).offset())) {
      partitions.all().forEach(each -> each.failures().forgive());
    }
    for (var part : outcome.parts()) {
      if (disprovesOutage(part) && call.startedAt() - latestSuccess > 0) {
        latestSuccess = call.startedAt();
      }
    }
  }

  /**
   * Whether a result proves that there is no outage. Any output other than a tombstone is proof. A
   * record without output is normally no proof, because it may have bypassed the failing service.
   * The exception is a stage that never has outputs: there, any record that was not rejected is
   * proof.
   */
  private boolean disprovesOutage(CallOutcome.Part part) {
    var outputs = part.result().outputs();
    stageHasOutputs |= !outputs.isEmpty();
    for (var output : outputs) {
      if (output.value() != null) {
        return true;
      }
    }
    return !stageHasOutputs && part.result().rejectedRecords().size() < part.records();
  }

  /**
   * Records the failure of a single record, and returns whether the record is proven to be at
   * fault.
   *
   * @param exception a signature that is equal for failures of the same kind
   */
  boolean isAtFault(
      PartitionState partition, Call call, InputRecord record, String exception, long now) {
    var runs = partition.failures().runs.computeIfAbsent(Lane.of(record), _ -> new TreeMap<>());
    var known = nearest(runs, record.offset());
    boolean isKnown = known != null && known.offset() == record.offset();
    boolean continuesRun = known != null && known.exception().equals(exception);
    long since = isKnown ? known.since() : now;
    long runSince = continuesRun ? known.runSince() : since;
    boolean isProven = call.successBefore - since > 0;
    boolean followsFailure = since - runSince > 0 && latestSuccess - runSince > 0;
    // The failure of a reprocessed record does not replace the failure of a later record.
    runs.headMap(record.offset()).clear();
    runs.put(
        record.offset(),
        new Run(record.offset(), exception, since, runSince, now, isProven || followsFailure));
    boolean isSuccessRecent =
        partition.calls.hasResultBehind(call) || now - latestSuccess < toleranceNanos;
    return isProven || (followsFailure && isSuccessRecent && !haveOthersBegunToFail());
  }

  /**
   * Returns the entry in {@code runs} at {@code offset}. Falls back to the closest entry before
   * that offset, and then to the first entry after it. Null if {@code runs} is empty.
   */
  private static Run nearest(NavigableMap<Long, Run> runs, long offset) {
    if (runs.isEmpty()) {
      return null;
    }
    return runs.floorEntry(Math.max(offset, runs.firstKey())).getValue();
  }

  private boolean haveOthersBegunToFail() {
    return partitions.all().stream()
        .flatMap(partition -> partition.failures().runs.values().stream())
        .flatMap(runs -> runs.values().stream())
        .anyMatch(run -> !run.isExplained() && run.latestAt() - latestSuccess > 0);
  }

  /**
   * Forgets failures older than the outage tolerance, unless their record is still being retried.
   */
  void expire(long now) {
    for (var partition : partitions.all()) {
      var history = partition.failures();
      for (var runs : history.runs.values()) {
        runs.values()
            .removeIf(
                run -> now - run.latestAt() > toleranceNanos && !history.isFailing(run.offset()));
      }
      history.runs.values().removeIf(Map::isEmpty);
    }
  }
}
