package io.hamstring.recovery.partition;

import io.hamstring.recovery.client.PollResult;
import io.hamstring.stage.Partition;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * Chooses the partition that gets the next free thread. The partition with the fewest running calls
 * goes first, and ties go to the least recently scheduled, so that one backlog does not delay other
 * partitions. With {@code oldestFirst}, the partition with the oldest record goes first instead.
 * Used by the loop thread only.
 *
 * <p>With parallel records, a few threads are reserved for partitions without a running call, so
 * that a slow partition cannot occupy all threads.
 */
public final class CallScheduler {

  /**
   * At most {@code max(1, threads / RESERVE_DIVISOR)} threads are reserved for partitions without a
   * running call.
   */
  private static final int RESERVE_DIVISOR = 8;

  /**
   * Orders partitions by fewest running calls, and then by least recently scheduled. Newly assigned
   * partitions therefore go first, as their records have waited since the previous owner stopped.
   */
  private static final Comparator<PartitionState> NEXT_FIRST =
      Comparator.<PartitionState>comparingInt(state -> state.lanes.running())
          .thenComparingLong(state -> state.admission.lastTurn)
          .thenComparing(state -> state.partition);

  private final Collection<PartitionState> partitions;
  private final PartitionSettings settings;

  /** Null if partitions are scheduled round-robin instead of oldest record first. */
  private final TimestampOrder timestampOrder;

  private final PriorityQueue<PartitionState> candidates = new PriorityQueue<>(NEXT_FIRST);

  /** The partitions whose next call must run alone, because it may crash the stage's process. */
  private final List<PartitionState> alone = new ArrayList<>();

  private PartitionState lastChosen;
  private int withoutThread;
  private long turns;
  private Intake intake = Intake.ALL;

  /**
   * The partition whose next record or timer is suspected of crashing a worker and is attempted
   * alone, or null.
   */
  private PartitionState suspect;

  /** A call that can start, and its partition. */
  public record Turn(PartitionState partition, Call call) {}

  /**
   * @param partitions a live view of the assigned partitions
   */
  CallScheduler(Collection<PartitionState> partitions, PartitionSettings settings) {
    this.partitions = partitions;
    this.settings = settings;
    this.timestampOrder = settings.oldestFirst() ? new TimestampOrder() : null;
  }

  public Intake intake() {
    return intake;
  }

  public void setIntake(Intake next) {
    if (next != intake) {
      intake = next;
      partitions.forEach(state -> state.calls.setIntake(next));
    }
  }

  void forget(Set<Partition> removed) {
    suspect = suspect != null && removed.contains(suspect.partition) ? null : suspect;
    candidates.clear();
    alone.clear();
    lastChosen = null;
    if (timestampOrder != null) {
      timestampOrder.forget(removed);
    }
  }

  /**
   * Notes after a poll which partitions have more records to fetch, which scheduling by timestamp
   * requires. Does nothing if partitions are scheduled round-robin.
   */
  public void noteLag(PollResult pollResult, Function<Partition, OptionalLong> lag) {
    if (timestampOrder != null) {
      int records = pollResult.records().values().stream().mapToInt(List::size).sum();
      timestampOrder.polled(records, partitions, lag);
    }
  }

  /**
   * Selects a partition whose next record or timer is suspected of crashing a worker, and starts an
   * attempt on it once no call is running. No other batch runs during the attempt, so that a crash
   * has a single possible cause. Between two attempts, the other partitions are processed.
   *
   * @param isIdle whether no call is running
   */
  public void chooseSuspect(boolean isIdle, long now) {
    if (suspect == null) {
      suspect =
          partitions.stream().filter(state -> hasSuspect(state, now)).min(NEXT_FIRST).orElse(null);
    }
    if (suspect == null || suspect.crashTracker.hasAttempt()) {
      return;
    }
    if (!hasSuspect(suspect, now)) {
      suspect = null;
    } else if (isIdle) {
      suspect.crashTracker.choose(suspect.calls.due.hasDueTimer() ? suspect.timers.nextId() : "");
    }
  }

  private static boolean hasSuspect(PartitionState state, long now) {
    return state.admission.hasSuspect(now) || state.calls.due.hasSuspect(now);
  }

  /**
   * Whether the worker must commit that it is no longer attempting a record suspected of crashing
   * workers. This is the case after it has survived the attempt. The commit must precede other
   * work, because until then any crash would be blamed on that record.
   */
  public boolean mustWithdrawAttempt() {
    return suspect != null && suspect.crashTracker.mustWithdrawAttempt();
  }

  private boolean hasTurn(PartitionState state) {
    return suspect == null || suspect == state;
  }

  /** Resets the candidates. Must be called before each series of {@link #next} calls. */
  public void beginRound() {
    candidates.clear();
    lastChosen = null;
    alone.clear();
    withoutThread = 0;
    for (var state : partitions) {
      withoutThread += state.lanes.running() == 0 ? 1 : 0;
      if ((state.load().queued() > 0 || state.calls.due.isDue()) && hasTurn(state)) {
        (state.admission.mustRunAlone() ? alone : candidates).add(state);
      }
    }
  }

  /**
   * The next call, or null. The last free threads are reserved for partitions without a running
   * call, so that their next record does not wait for a slow call.
   *
   * @param maxRecords the maximum number of records in a call
   * @param maxReach how many calls from the head of a partition's queue can start
   */
  public Turn next(
      int freeThreads, int maxRecords, ToIntFunction<PartitionState> maxReach, long now) {
    if (!alone.isEmpty() && alone.stream().anyMatch(state -> state.lanes.running() > 0)) {
      return null;
    }
    for (var state : alone) {
      var call = state.admission.isDue(maxRecords, now) ? state.admission.next(1, 1, now) : null;
      if (call != null) {
        return freeThreads < settings.threads() ? null : new Turn(state, call);
      }
    }
    if (timestampOrder != null && suspect == null) {
      var due = dueWork(now);
      return due == null ? oldest(maxRecords, now) : due;
    }
    return inTurn(freeThreads, maxRecords, maxReach, now);
  }

  private Turn inTurn(
      int freeThreads, int maxRecords, ToIntFunction<PartitionState> maxReach, long now) {
    if (lastChosen != null) {
      candidates.add(lastChosen);
      lastChosen = null;
    }
    int reserve = Math.min(withoutThread, Math.max(1, settings.threads() / RESERVE_DIVISOR));
    for (var state = candidates.poll(); state != null; state = candidates.poll()) {
      boolean hasThread = state.lanes.running() > 0;
      if (hasThread && freeThreads <= reserve) {
        return null;
      }
      var call =
          state.admission.isDue(maxRecords, now)
              ? state.admission.next(maxReach.applyAsInt(state), maxRecords, now)
              : null;
      if (call != null) {
        withoutThread -= hasThread ? 0 : 1;
        state.admission.lastTurn = ++turns;
        lastChosen = state;
        return new Turn(state, call);
      }
    }
    return null;
  }

  /** With {@code oldestFirst}, due work precedes the records of all partitions. */
  private Turn dueWork(long now) {
    for (var state : partitions) {
      if (state.admission.mayCallWithoutRecords(now)) {
        return new Turn(state, state.lanes.withoutRecords(state.partition));
      }
    }
    return null;
  }

  private Turn oldest(int maxRecords, long now) {
    int maxSize =
        Math.min(
            maxRecords,
            settings.isBlocking()
                ? Math.max(settings.batchSize(), CallAdmission.MAX_CALL_RECORDS)
                : settings.batchSize());
    var turn =
        timestampOrder
            .next(partitions, state -> state.admission.isDue(maxRecords, now), maxSize, now)
            .orElse(null);
    var call = turn == null ? null : turn.partition().admission.next(1, turn.size(), now);
    return call == null ? null : new Turn(turn.partition(), call);
  }

  /** Whether a call can start for a record that later records of its partition have overtaken. */
  public boolean hasGaps(long now) {
    return partitions.stream()
        .anyMatch(
            state ->
                hasTurn(state)
                    && state.lanes.hasGaps()
                    && state.admission.next(Integer.MAX_VALUE, 1, now) != null);
  }

  /** How long until the next incomplete batch has to start. */
  public long nanosUntilDue(long now) {
    return partitions.stream()
        .mapToLong(state -> state.admission.nanosUntilDue(now))
        .min()
        .orElse(Long.MAX_VALUE);
  }
}
