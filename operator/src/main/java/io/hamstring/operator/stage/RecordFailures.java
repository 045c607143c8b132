package io.hamstring.operator.stage;

import io.hamstring.contract.report.FailedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Tracks the records on which a version failed its canary trial, judges each failure by what the
 * proven workers do next, and decides when the failure is final. Failures that overlap count once,
 * because one fault in a dependency can cause all of them.
 *
 * @param offsets the highest failed offset per partition; workers keep reporting their last failure
 * @param pending the records of the failure that has no verdict yet
 * @param discards the dead-lettered and skipped records per process of the proven version before
 *     that failure; null until they are observed. Storing them preserves the evidence across
 *     operator restarts.
 * @param discardedAt when {@code discards} last increased, or null
 * @param provenFailingSince null unless a proven worker is failing, or was seen failing during the
 *     pending failure
 * @param verdict on the latest failure
 * @param isFinal whether the operator has stopped retrying the version
 * @param isInherited whether the same spec failed in an earlier rollout
 */
public record RecordFailures(
    SortedMap<String, Long> offsets,
    List<FailedRecord> pending,
    SortedMap<String, Long> discards,
    Instant discardedAt,
    Instant provenFailingSince,
    Verdict verdict,
    int confirmed,
    boolean isFinal,
    boolean isInherited) {

  /** What the proven workers have shown about a failure. */
  public enum Verdict {
    /** Nothing yet, or they failed too, or one exited and may have discarded the record. */
    OPEN,
    /** They committed past the record, and none discarded, failed or exited meanwhile. */
    CONFIRMED,
    /** They discarded records too, so the record may be bad. */
    EXCUSED
  }

  static final RecordFailures NONE = fresh(false);

  static final RecordFailures INHERITED = fresh(true);

  private static final int MAX_CONFIRMED = 2;

  /**
   * Further discards are not stored for this long, because each update rewrites the ConfigMap. They
   * excuse a failure in that time.
   */
  private static final Duration DISCARD_INTERVAL = Duration.ofSeconds(30);

  /** Replaces missing values, such as the verdict that 0.5.0 does not store. */
  public RecordFailures {
    offsets = copyOf(offsets == null ? Map.of() : offsets);
    pending = pending == null ? List.of() : List.copyOf(pending);
    discards = discards == null ? null : copyOf(discards);
    if (verdict == null && (offsets.isEmpty() || !pending.isEmpty())) {
      verdict = Verdict.OPEN;
    } else if (verdict == null) {
      verdict = confirmed > 0 ? Verdict.CONFIRMED : Verdict.EXCUSED;
    }
  }

  private static RecordFailures fresh(boolean isInherited) {
    return new RecordFailures(null, null, null, null, null, Verdict.OPEN, 0, false, isInherited);
  }

  private static SortedMap<String, Long> copyOf(Map<String, Long> values) {
    return Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  boolean requiresRetrial() {
    return isInherited || !offsets.isEmpty();
  }

  /** Adds what the workers report now. Idempotent. */
  RecordFailures update(PlanningContext context) {
    if (isFinal || context.history().state() == VersionState.QUEUED) {
      return this;
    }
    var canary = new WorkerEvidence(context.live(), context.wanted());
    var proven = new WorkerEvidence(context.live(), context.history().proven());
    var reported = with(canary.failedRecords()).withStateOf(proven, context.now());
    if (!proven.haveAllReported()) {
      return reported;
    }
    var current = proven.discardsByProcess();
    // A canary that has not answered may have failed already, so later discards must stay visible.
    var keepsDiscards =
        discards != null
            && reported.pending.isEmpty()
            && (!canary.isFullyObserved() || isTooSoonToStore(current, context));
    return reported
        .judgeBy(proven, keepsDiscards ? discards : current, context)
        .withStateOf(proven, context.now());
  }

  private boolean isTooSoonToStore(Map<String, Long> current, PlanningContext context) {
    return discardedAt != null
        && !context.hasLasted(discardedAt, DISCARD_INTERVAL)
        && current.keySet().equals(discards.keySet());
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
    var latest = added.isEmpty() ? verdict : Verdict.OPEN;
    return new RecordFailures(
        highest,
        open,
        discards,
        discardedAt,
        provenFailingSince,
        latest,
        confirmed,
        false,
        isInherited);
  }

  private RecordFailures withStateOf(WorkerEvidence proven, Instant now) {
    var kept = pending.isEmpty() ? null : provenFailingSince;
    var since = proven.isFailing() ? Objects.requireNonNullElse(provenFailingSince, now) : kept;
    return new RecordFailures(
        offsets, pending, discards, discardedAt, since, verdict, confirmed, isFinal, isInherited);
  }

  private RecordFailures judgeBy(
      WorkerEvidence proven, SortedMap<String, Long> current, PlanningContext context) {
    var outcome = pending.isEmpty() ? Optional.<Verdict>empty() : outcome(proven, current);
    int count = outcome.equals(Optional.of(Verdict.CONFIRMED)) ? confirmed + 1 : confirmed;
    return new RecordFailures(
        offsets,
        outcome.isPresent() ? null : pending,
        current,
        discards != null && hasIncreased(current) ? context.now() : discardedAt,
        provenFailingSince,
        outcome.orElse(verdict),
        count,
        count >= MAX_CONFIRMED && context.obstacle().isEmpty(),
        isInherited);
  }

  /** How the pending failure ends; empty while the proven workers can still show that. */
  private Optional<Verdict> outcome(WorkerEvidence proven, SortedMap<String, Long> current) {
    if (hasIncreased(current)) {
      // Without an earlier observation, the discards may be months old.
      return Optional.of(discards == null ? Verdict.OPEN : Verdict.EXCUSED);
    }
    if (discards != null && !current.keySet().containsAll(discards.keySet())) {
      return Optional.of(Verdict.OPEN);
    }
    return Optional.of(provenFailingSince == null ? Verdict.CONFIRMED : Verdict.OPEN)
        .filter(any -> pending.stream().allMatch(proven::hasCommitted))
        .filter(ending -> ending == Verdict.OPEN || !proven.hasOutdatedReport());
  }

  private boolean hasIncreased(Map<String, Long> current) {
    Map<String, Long> before = discards == null ? Map.of() : discards;
    return current.entrySet().stream()
        .anyMatch(one -> one.getValue() > before.getOrDefault(one.getKey(), 0L));
  }
}
