package io.hamstring.operator.stage;

import io.hamstring.contract.report.FailedRecord;
import io.hamstring.contract.report.Verdict;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks the records on which a version failed its canary trial. Each failure gets a {@link
 * Verdict}. It is confirmed if the proven version's workers then process the same records
 * successfully. After two confirmed failures, the operator stops retrying the version, provided
 * that a rollback is possible. Failures that overlap in time count once, because one fault in a
 * dependency can cause all of them.
 *
 * @param offsets the highest failed offset per partition. Workers keep reporting their last
 *     failure, so only a higher offset counts as a new one.
 * @param pending the records of the failure that has no verdict yet
 * @param provenFailingSince since when a proven worker has been failing; null if none is failing,
 *     and none was seen failing during the pending failure
 * @param verdict the verdict on the latest failure; {@code PENDING} before the first failure
 * @param isFinal whether the operator has stopped retrying the version
 * @param isInherited whether the same spec failed in an earlier rollout
 */
public record RecordFailures(
    SortedMap<String, Long> offsets,
    List<FailedRecord> pending,
    DiscardCounts counts,
    Instant provenFailingSince,
    Verdict verdict,
    int confirmed,
    boolean isFinal,
    boolean isInherited) {

  static final RecordFailures NONE = fresh(false);

  static final RecordFailures INHERITED = fresh(true);

  private static final int MAX_CONFIRMED = 2;

  /**
   * Fills in values that are missing from the stored JSON. For example, release 0.5.0 stores no
   * verdict.
   */
  public RecordFailures {
    offsets =
        Collections.unmodifiableSortedMap(new TreeMap<>(offsets == null ? Map.of() : offsets));
    pending = pending == null ? List.of() : List.copyOf(pending);
    if (offsets.isEmpty() || !pending.isEmpty()) {
      verdict = Verdict.PENDING;
    } else if (verdict == null) {
      verdict = confirmed > 0 ? Verdict.CONFIRMED : Verdict.EXCUSED;
    }
  }

  private static RecordFailures fresh(boolean isInherited) {
    return new RecordFailures(
        null, null, DiscardCounts.UNOBSERVED, null, null, 0, false, isInherited);
  }

  boolean requiresRetrial() {
    return isInherited || !offsets.isEmpty();
  }

  /** Returns these failures updated with the workers' latest reports. Idempotent. */
  RecordFailures update(PlanningContext context) {
    if (isFinal || context.history().state() == VersionState.QUEUED) {
      return this;
    }
    var canary = new WorkerEvidence(context.live(), context.wanted());
    var proven = context.provenWorkers();
    var reported = with(canary.failedRecords()).withStateOf(proven, context.now());
    if (!proven.haveAllReported()) {
      return reported;
    }
    var current = proven.discardsByProcess();
    // A failure is judged by comparing the proven workers' discard counts before and after it. A
    // canary that has not responded may already have failed, so keep the stored counts as the
    // "before" values.
    var keepsCounts =
        counts.areObserved()
            && reported.pending.isEmpty()
            && (!canary.isFullyObserved() || counts.areRecent(current, context));
    return reported
        .judgeBy(proven, keepsCounts ? counts.discards() : current, context)
        .withStateOf(proven, context.now());
  }

  private RecordFailures with(List<FailedRecord> reported) {
    var added =
        reported.stream()
            .filter(failed -> failed.offset() > offsets.getOrDefault(failed.partition(), -1L))
            .toList();
    var highest = new TreeMap<>(offsets);
    added.forEach(failed -> highest.merge(failed.partition(), failed.offset(), Math::max));
    var open =
        Stream.concat(pending.stream(), added.stream())
            .filter(failed -> highest.getOrDefault(failed.partition(), -1L) == failed.offset())
            .toList();
    return new RecordFailures(
        highest, open, counts, provenFailingSince, verdict, confirmed, false, isInherited);
  }

  private RecordFailures withStateOf(WorkerEvidence proven, Instant now) {
    var kept = pending.isEmpty() ? null : provenFailingSince;
    var since = proven.isFailing() ? Objects.requireNonNullElse(provenFailingSince, now) : kept;
    return new RecordFailures(
        offsets, pending, counts, since, verdict, confirmed, isFinal, isInherited);
  }

  private RecordFailures judgeBy(
      WorkerEvidence proven, SortedMap<String, Long> discards, PlanningContext context) {
    var latest = pending.isEmpty() ? verdict : verdictOf(proven, discards);
    int count = !pending.isEmpty() && latest.counts() ? confirmed + 1 : confirmed;
    return new RecordFailures(
        offsets,
        latest == Verdict.PENDING ? pending : null,
        counts.updatedTo(discards, context.now()),
        provenFailingSince,
        latest,
        count,
        count >= MAX_CONFIRMED && context.rollbackObstacle().isEmpty(),
        isInherited);
  }

  private Verdict verdictOf(WorkerEvidence proven, Map<String, Long> discards) {
    if (counts.areExceededBy(discards)) {
      // The proven workers have discarded records too, so the canary's record may be bad. Without
      // earlier counts to compare with, this proves nothing: the discards may be months old.
      return counts.areObserved() ? Verdict.EXCUSED : Verdict.INCONCLUSIVE;
    }
    var isCommitted = pending.stream().allMatch(proven::hasCommitted);
    if (counts.includeExitedProcess(discards) || isCommitted && provenFailingSince != null) {
      return Verdict.INCONCLUSIVE;
    }
    return isCommitted && !proven.hasOutdatedReport() ? Verdict.CONFIRMED : Verdict.PENDING;
  }
}
