package io.hamstring.recovery.partition;

import io.hamstring.contract.records.TimerId;
import io.hamstring.contract.report.BlockedTimer;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.stage.internal.PendingTimer;
import io.hamstring.stage.internal.TimerStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The timers of one partition: whether the stage can fire them, which one is next, and how many
 * there are. {@link DueWork} schedules their calls. Used by the loop thread only.
 */
public final class PartitionTimers {

  /** Counting the overdue timers visits each of them. */
  private static final Duration COUNT_INTERVAL = Duration.ofSeconds(1);

  public final SortedInput input;
  private final PartitionState state;
  private final PartitionSettings settings;

  /** The latest count of overdue timers, or 0 if the next report has to count them. */
  private int overdue;

  private long countedAt;
  private long fired;

  PartitionTimers(PartitionState state, PartitionSettings settings) {
    this.state = state;
    this.settings = settings;
    this.input = new SortedInput(state);
  }

  /** Whether the stage fires timers. A sidecar announces that only after the worker has started. */
  public boolean areEnabled() {
    return settings.dueProcessor().filter(DueProcessor::firesTimers).isPresent();
  }

  /** The number of timers after the latest batch; 0 until the state is restored. */
  int pending() {
    return state.hasState() && state.checkpoint.latestState() instanceof StateSnapshot store
        ? TimerStore.count(store)
        : 0;
  }

  private StateSnapshot store() {
    return (StateSnapshot) state.checkpoint.latestState();
  }

  private Optional<PendingTimer> first() {
    return pending() == 0 ? Optional.empty() : TimerStore.first(store());
  }

  /** The {@link TimerId} of the timer that fires next, or empty if there is none. */
  String nextId() {
    return first().map(timer -> TimerId.of(timer.key(), timer.name(), timer.time())).orElse("");
  }

  /** The timer that fires next, as reports name it. */
  public Optional<BlockedTimer> next() {
    return first().map(timer -> BlockedTimer.of(timer.key(), timer.name(), timer.time()));
  }

  /** The reason to report if the next timer blocks the partition. */
  public PartitionWait failure(String reason, Instant now) {
    var detail =
        "%s fails: %s".formatted(next().map(BlockedTimer::describe).orElse("a timer"), reason);
    return PartitionWait.of(ProblemCode.TIMER_FAILED, state.offset.stateOffset(), detail, now);
  }

  /** The next timer, if a replay request skips it. */
  public Optional<PendingTimer> skipped() {
    var requested = state.offset.metadata().skippedTimer();
    return requested.isEmpty() || !requested.equals(nextId()) ? Optional.empty() : first();
  }

  /** Whether the stage must not be called, and must not publish a later time. */
  boolean stopPartition() {
    return areEnabled() ? state.hasState() && !input.isInOrder() : pending() > 0;
  }

  /** The reason why the timers {@link #stopPartition stop the partition}. */
  PartitionWait problem(Instant now) {
    if (areEnabled()) {
      return input.problem(now);
    }
    var detail =
        "the state contains %d timer(s), but this version of the stage cannot fire them. Deploy a version with onTimer or on_timer, which may ignore them"
            .formatted(pending());
    return PartitionWait.of(
        ProblemCode.TIMERS_UNSUPPORTED, state.offset.stateOffset(), detail, now);
  }

  void committed(InFlightBatch batch) {
    fired += batch.timers();
  }

  /** Null if the stage has no timers, or the state is not restored yet. */
  public TimeReport.Timers report(long now) {
    if (!state.hasState() || (!areEnabled() && pending() == 0)) {
      return null;
    }
    var due = state.calls.due;
    if (!due.isDue()) {
      overdue = 0;
    } else if (overdue == 0 || now - countedAt >= COUNT_INTERVAL.toNanos()) {
      overdue = TimerStore.countDue(store(), due.dueBefore(), TimeReport.Timers.MAX_OVERDUE);
      countedAt = now;
    }
    return new TimeReport.Timers(
        pending(),
        Math.min(overdue, pending()),
        fired,
        due.isBlocked() ? next().orElse(null) : null);
  }
}
