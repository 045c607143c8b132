package io.hamstring.recovery.state;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.StateReport.Warning.Kind;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Counts and logs what happens to the state stores of a worker. Used by the loop thread only. */
final class StateReporter {

  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(10);

  private final LoopContext context;
  private final Consumer<WorkerEvent> events;
  private long evictions;
  private long lateEvents;
  private long nextWarningAt;
  private Duration restoreTime = Duration.ZERO;
  private long losses;
  private StateReport.Loss lastLoss;
  private long tooLateRecords;
  private long nextTooLateWarningAt;
  private final Map<Kind, StateReport.Warning> warnings = new EnumMap<>(Kind.class);

  /** The problem that was logged last for each partition. */
  private final Map<Partition, PartitionWait> logged = new HashMap<>();

  StateReporter(LoopContext context, Consumer<WorkerEvent> events) {
    this.context = context;
    this.events = events;
    this.nextWarningAt = context.nanos();
    this.nextTooLateWarningAt = context.nanos();
  }

  /** Counts evicted keys and late events, and logs their totals from time to time. */
  void count(long evictedKeys, long late) {
    evictions += evictedKeys;
    lateEvents += late;
    if (evictedKeys + late > 0 && context.nanos() - nextWarningAt >= 0) {
      nextWarningAt = context.nanos() + WARNING_INTERVAL.toNanos();
      events.accept(new WorkerEvent.StateIncomplete(evictions, lateEvents));
    }
  }

  /**
   * Counts records that arrived too late, and warns about them. A record is too late if it is older
   * than an expired entry that the store has already removed.
   */
  void countTooLate(Partition partition, long records) {
    if (records == 0) {
      return;
    }
    tooLateRecords += records;
    lateEvents += records;
    var detail =
        "%d records, the latest in %s, were older than expired entries that had been removed, so their results may be wrong; check the senders' clocks. If they are right, set oldestFirst for the stage before this one, or raise the time to live or the memory"
            .formatted(tooLateRecords, partition);
    note(Kind.RECORDS_TOO_LATE, detail);
    if (context.nanos() - nextTooLateWarningAt >= 0) {
      nextTooLateWarningAt = context.nanos() + WARNING_INTERVAL.toNanos();
      events.accept(new WorkerEvent.StateWarning(detail));
    }
  }

  /** Sets or clears the warning about the changelog topics' configuration. */
  void changelogSettings(Optional<String> problem) {
    problem.ifPresentOrElse(
        detail -> warn(Kind.CHANGELOG_SETTINGS, detail),
        () -> warnings.remove(Kind.CHANGELOG_SETTINGS));
  }

  private void warn(Kind kind, String detail) {
    var previous = note(kind, detail);
    if (previous == null || !previous.detail().equals(detail)) {
      events.accept(new WorkerEvent.StateWarning(detail));
    }
  }

  private StateReport.Warning note(Kind kind, String detail) {
    return warnings.put(kind, new StateReport.Warning(kind, detail, context.now()));
  }

  void kept(Partition partition, StateMismatch mismatch) {
    events.accept(
        new WorkerEvent.StateWarning(
            ("%s resumes at offset %d with %d key(s) from the changelog, because"
                    + " keepState was requested despite a mismatch between state and offset: %s")
                .formatted(
                    partition,
                    mismatch.offset(),
                    mismatch.logged().totals().entries(),
                    mismatch.cause())));
  }

  void truncated(Partition partition, String changelog) {
    events.accept(
        new WorkerEvent.StateWarning(
            ("changelog topic %s has lost some state records of %s; rewriting the"
                    + " in-memory store to the changelog; check for a topic deletion, a restore"
                    + " or an unclean leader election")
                .formatted(changelog, partition)));
  }

  void restored(long assignedAt) {
    restoreTime = Duration.ofNanos(context.nanos() - assignedAt);
  }

  void lost(Partition partition, boolean wasStored, String detail) {
    losses++;
    lastLoss =
        new StateReport.Loss(
            partition.topic(), partition.number(), wasStored, detail, context.now());
    events.accept(new WorkerEvent.StateLost(lastLoss));
  }

  /** Creates a wait that keeps the start time of {@code previous}, which may be null. */
  PartitionWait waiting(
      PartitionState partition, ProblemCode cause, String detail, PartitionWait previous) {
    var since = previous == null ? context.now() : previous.since();
    return PartitionWait.of(cause, partition.offset.stateOffset(), detail, since);
  }

  /** Logs a problem once. */
  void log(PartitionState partition, PartitionWait problem) {
    var previous = logged.put(partition.partition, problem);
    if (previous == null
        || !previous.since().equals(problem.since())
        || !previous.detail().equals(problem.detail())) {
      events.accept(new WorkerEvent.StateProblem(partition.partition, problem.detail()));
    }
  }

  StateReport report(long bytes, long limit, long entries, String changelogProblem) {
    return new StateReport(
        bytes,
        limit,
        entries,
        evictions,
        lateEvents,
        restoreTime,
        changelogProblem,
        losses,
        lastLoss,
        List.copyOf(warnings.values()));
  }
}
