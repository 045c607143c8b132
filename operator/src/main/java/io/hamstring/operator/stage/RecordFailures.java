package io.hamstring.operator.stage;

import io.hamstring.contract.report.FailedRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks the records on which a version failed its canary trial, and decides when the failure is
 * final.
 *
 * <p>A failure is confirmed when a proven worker commits past the record and no proven worker has
 * discarded anything since before the failure. Failures that overlap count once, because one fault
 * in a dependency can cause all of them.
 *
 * @param offsets the highest failed offset per partition; workers keep reporting their last failure
 * @param pending the records of the failure that is not confirmed yet
 * @param discards the dead-lettered and skipped records per process of the proven version, as last
 *     observed. Storing them preserves the evidence across operator restarts.
 * @param isFinal whether the operator has stopped retrying the version
 * @param isInherited whether the same spec failed in an earlier rollout
 */
public record RecordFailures(
    SortedMap<String, Long> offsets,
    List<FailedRecord> pending,
    SortedMap<String, Long> discards,
    int confirmed,
    boolean isFinal,
    boolean isInherited) {

  static final RecordFailures NONE = new RecordFailures(null, null, null, 0, false, false);

  static final RecordFailures INHERITED = new RecordFailures(null, null, null, 0, false, true);

  private static final int MAX_CONFIRMED = 2;

  /** Replaces missing collections with empty ones. */
  public RecordFailures {
    offsets = copyOf(offsets);
    pending = pending == null ? List.of() : List.copyOf(pending);
    discards = copyOf(discards);
  }

  private static SortedMap<String, Long> copyOf(Map<String, Long> values) {
    return Collections.unmodifiableSortedMap(new TreeMap<>(values == null ? Map.of() : values));
  }

  boolean requiresRetrial() {
    return isInherited || !offsets.isEmpty();
  }

  /** Adds what the workers report now. Idempotent. */
  RecordFailures update(PlanningContext context) {
    if (isFinal || context.history().state() == VersionState.QUEUED) {
      return this;
    }
    var reported = with(new WorkerEvidence(context.live(), context.wanted()).failedRecords());
    if (context.history().usualRecordsPerFailure() > 0) {
      return new RecordFailures(reported.offsets, null, null, confirmed, false, isInherited);
    }
    var proven = new WorkerEvidence(context.live(), context.history().proven());
    return proven.haveAllReported()
        ? reported.confirmWith(proven, context.obstacle().isEmpty())
        : reported;
  }

  private RecordFailures with(List<FailedRecord> reported) {
    var added =
        reported.stream()
            .filter(one -> one.offset() > offsets.getOrDefault(one.partition(), -1L))
            .toList();
    var highest = new TreeMap<>(offsets);
    added.forEach(one -> highest.merge(one.partition(), one.offset(), Math::max));
    var open =
        Stream.concat(pending.stream(), added.stream())
            .filter(one -> highest.getOrDefault(one.partition(), -1L) == one.offset())
            .toList();
    return new RecordFailures(highest, open, discards, confirmed, false, isInherited);
  }

  private RecordFailures confirmWith(WorkerEvidence proven, boolean canRollBack) {
    var current = proven.discardsByProcess();
    // A process that has exited may have discarded the record after its last report.
    var hasDiscardedNothing =
        current.keySet().containsAll(discards.keySet())
            && current.entrySet().stream()
                .allMatch(one -> one.getValue().equals(discards.getOrDefault(one.getKey(), 0L)));
    var open = hasDiscardedNothing ? pending : List.<FailedRecord>of();
    var isConfirmed = !open.isEmpty() && open.stream().allMatch(proven::hasCommitted);
    int count = isConfirmed ? confirmed + 1 : confirmed;
    return new RecordFailures(
        offsets,
        isConfirmed ? null : open,
        current,
        count,
        count >= MAX_CONFIRMED && canRollBack,
        isInherited);
  }
}
