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
 * Tells a bad record from an outage by what the other records of the worker do. Used by the loop
 * thread only.
 *
 * <p>It is proof that a record fails both before and after the success of another one. A failure of
 * the previous record with the same key and exception counts as its own, unless other records have
 * begun to fail since the last success. That success must be within the tolerance, or of a later
 * record. If a record succeeds after it has used its attempts, there was an outage.
 */
final class OutageEvidence {

  private final AssignedPartitions partitions;
  private final long toleranceNanos;
  private boolean stageHasOutputs;

  /** The latest start of a call whose result has shown that there is no outage. */
  private long latestSuccess;

  OutageEvidence(
      AssignedPartitions partitions, Duration tolerance, boolean stageHasOutputs, long now) {
    this.partitions = partitions;
    this.toleranceNanos = tolerance.toNanos();
    this.stageHasOutputs = stageHasOutputs;
    this.latestSuccess = now;
  }

  /** Changes whenever a result shows that there is no outage. */
  long latestSuccess() {
    return latestSuccess;
  }

  void callStarted(Call call) {
    call.successBefore = latestSuccess;
  }

  /** Notes the results of a call. */
  void callEnded(PartitionState partition, Call call, CallOutcome outcome) {
    var history = partition.failures();
    int done = outcome.finishedRecords();
    for (int i = 0; i < done && !history.runs.isEmpty(); i++) {
      var record = call.records.get(i);
      // The success of a repeated record does not end the failures of a later one.
      history.runs.computeIfPresent(
          Lane.of(record),
          (lane, runs) -> {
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
   * Records that the stage drops prove nothing, unless it never has outputs, because they may not
   * have needed the service. Neither do tombstones.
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
   * Notes the failure of a single record, and returns whether that is proven to be no outage.
   *
   * @param exception equal for failures of the same kind
   */
  boolean isAtFault(
      PartitionState partition, Call call, InputRecord record, String exception, long now) {
    var runs = partition.failures().runs.computeIfAbsent(Lane.of(record), lane -> new TreeMap<>());
    var known = nearest(runs, record.offset());
    boolean isKnown = known != null && known.offset() == record.offset();
    boolean continuesRun = known != null && known.exception().equals(exception);
    long since = isKnown ? known.since() : now;
    long runSince = continuesRun ? known.runSince() : since;
    boolean isProven = call.successBefore - since > 0;
    boolean followsFailure = since - runSince > 0 && latestSuccess - runSince > 0;
    // The failure of a repeated record does not replace that of a later one.
    runs.headMap(record.offset()).clear();
    runs.put(
        record.offset(),
        new Run(record.offset(), exception, since, runSince, now, isProven || followsFailure));
    boolean isSuccessRecent =
        partition.hasResultBehind(call) || now - latestSuccess < toleranceNanos;
    return isProven || (followsFailure && isSuccessRecent && !haveOthersBegunToFail());
  }

  /** The run of this record, or else of the previous one, or else of the next; null without any. */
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

  /** Forgets the lanes that have not failed within the tolerance, unless they are still tried. */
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
