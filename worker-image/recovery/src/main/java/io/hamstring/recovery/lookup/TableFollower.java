package io.hamstring.recovery.lookup;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.recovery.client.TableUnavailableException;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.WorkerEvent;
import io.hamstring.recovery.lookup.TableLoader.Progress;
import io.hamstring.recovery.lookup.TableLoader.Stop;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps one lookup table up to date, and tracks which input records the table is recent enough for.
 * Used by the loop thread only.
 *
 * <p>{@link TableTasks} runs two kinds of background task for it, at most one of each at a time. A
 * <em>check</em> ({@link EndOffsetCheck}) reads the table's high watermarks. A <em>turn</em> of the
 * {@link TableLoader} reads the next records into the table.
 *
 * <p>Polls that return input are numbered. Once the loader has reached the high watermarks of a
 * check, the records of all polls before that check are released to the stage.
 */
final class TableFollower {

  private static final Duration MIN_CHECK_INTERVAL = Duration.ofMillis(25);

  /**
   * The interval between end offset checks while the loader is behind. These extra checks find the
   * cause, such as an open transaction.
   */
  private static final Duration DIAGNOSIS_INTERVAL = Duration.ofMillis(500);

  /**
   * A table that does not fit is loaded again after this time, because rows may have been deleted
   * since.
   */
  private static final Duration RELOAD_DELAY = Duration.ofMinutes(1);

  /**
   * If the loader is behind and has not advanced for this long, the table is reported as
   * unavailable instead of loading.
   */
  private static final Duration MAX_STANDSTILL = Duration.ofSeconds(30);

  /**
   * The maximum number of check results in {@link #targets}. They accumulate while the loader is
   * blocked, for example by a hanging transaction. At the limit, checks become less frequent, and
   * each new result replaces the latest one.
   */
  private static final int MAX_TARGETS = 1_000;

  /** While the loader takes longer than this to reach a target, compaction can overtake it. */
  private static final Duration MAX_TARGET_AGE = Duration.ofSeconds(5);

  /**
   * The longest interval between checks without input. They prove that the loader is not behind.
   */
  private static final Duration MAX_IDLE_INTERVAL = Duration.ofMinutes(5);

  /** Without input, this many checks run during the life of a tombstone. */
  private static final int CHECKS_PER_TOMBSTONE_LIFE = 4;

  /** The shortest interval between reloads that drop the rows that retention has removed. */
  private static final Duration MIN_EXPIRY_INTERVAL = Duration.ofMinutes(10);

  /**
   * A read failure is over once the position advances, or after this time without another failure.
   * A read without records proves nothing, because another table can have ended it.
   */
  private static final Duration READ_FAILURE_LIFE = Duration.ofSeconds(15);

  final TableSource source;

  private final LoopContext context;
  private final Consumer<WorkerEvent> events;
  private final RetryDelay checkDelay;
  private final RetryDelay readDelay;

  /** The high watermarks that the loader has not reached, oldest first. */
  private final ArrayDeque<Target> targets = new ArrayDeque<>();

  private EndOffsetCheck check;
  private TableLoader loader;
  private Progress progress;
  private String topicId;
  private Set<Partition> partitions;
  private Map<Partition, Long> lastStableOffsets;
  private TopicRetention retention;
  private boolean isIncomplete;
  private boolean needsCheck;
  private long checkedPoll;
  private long reachedPoll = -1;
  private boolean isChecking;
  private boolean isReading;
  private boolean hasStartedLoading;
  private boolean isClosed;
  private long checkedAt;
  private long advancedAt;
  private long loadStartedAt;
  private long fullSince;
  private long expiredAt;

  /** The loader has read all that was readable at this time. During a load, its last progress. */
  private long caughtUpAt;

  /** The results of checks that began before this time are not used as targets. */
  private long renewedAt;

  /** Whether the first target replaces one that was too old, and is therefore final. */
  private boolean isRenewed;

  /** Null unless the latest check has failed. */
  private TableUnavailableException checkFailure;

  /** Null unless reads are failing. */
  private TableUnavailableException readFailure;

  private long readFailedAt;

  /**
   * The memory limit in bytes that the table last exceeded. It is -1 if the table has never
   * exceeded its limit, or has been loaded since.
   */
  private long exceededLimit = -1;

  private record Target(long poll, Map<Partition, Long> ends, long since) {}

  /** Why the table is not up to date. The description ends with the remedy, if there is one. */
  record Delay(ProblemCode cause, String description) {}

  TableFollower(TableSource source, LoopContext context, Consumer<WorkerEvent> events) {
    this.source = source;
    this.context = context;
    this.events = events;
    long now = context.nanos();
    checkDelay = RetryDelay.ofChecks(now);
    readDelay = RetryDelay.ofReads(now);
    checkedAt = now - MIN_CHECK_INTERVAL.toNanos();
    expiredAt = now - MIN_EXPIRY_INTERVAL.toNanos();
    reset(now);
  }

  /** Starts the table over. The store keeps its rows until the new loader's first turn. */
  private void reset(long now) {
    check = new EndOffsetCheck(source.topic(), source.client());
    loader = new TableLoader(source);
    progress = Progress.NONE;
    readFailure = null;
    partitions = Set.of();
    lastStableOffsets = Map.of();
    retention = TopicRetention.UNKNOWN;
    isIncomplete = false;
    renewTargets(now);
    caughtUpAt = now;
    hasStartedLoading = false;
    loadStartedAt = now;
  }

  private void reload(String reason, long now) {
    events.accept(new WorkerEvent.TableDropped(source.store().name(), reason));
    loader.cancel();
    source.client().wakeUp();
    reset(now);
  }

  Progress progress() {
    return progress;
  }

  /** The number of the latest poll whose records can be processed with this table, or -1. */
  long releasedPoll() {
    return awaitsFirstRow() ? -1 : reachedPoll();
  }

  /** Like {@link #releasedPoll}, but regardless of whether the table is empty. */
  long reachedPoll() {
    return progress.isLoaded() && !isIncomplete ? reachedPoll : -1;
  }

  /** Whether input is held because the loaded topic has never had a record with a key. */
  boolean awaitsFirstRow() {
    return progress.isLoaded() && lacksFirstRow(progress);
  }

  private boolean lacksFirstRow(Progress read) {
    return read.firstKeyedOffsets().isEmpty()
        && !source.settings().optional()
        && !source.settings().dependsOnReader()
        && !retention.hasExpiredRows();
  }

  /**
   * The time until the next end offset check is due, provided that none is running.
   *
   * @param poll the number of the latest poll that returned input
   */
  long nanosUntilCheck(long poll, long now) {
    boolean isUrgent = needsCheck || (poll > checkedPoll && targets.size() < MAX_TARGETS);
    if (isClosed) {
      return Long.MAX_VALUE;
    }
    long interval = isUrgent ? MIN_CHECK_INTERVAL.toNanos() : routineIntervalNanos();
    return Math.max(checkDelay.nanosLeft(now), checkedAt + interval - now);
  }

  private long routineIntervalNanos() {
    if (isIncomplete) {
      return TopicRetention.MAX_AGE.toNanos();
    }
    return targets.isEmpty()
        ? Math.min(
            MAX_IDLE_INTERVAL.toNanos(), retention.tombstoneLifeNanos() / CHECKS_PER_TOMBSTONE_LIFE)
        : DIAGNOSIS_INTERVAL.toNanos();
  }

  boolean isChecking() {
    return isChecking;
  }

  boolean hasFailedCheck() {
    return checkFailure != null;
  }

  CheckBatch.Entry startCheck(long poll, long now) {
    isChecking = true;
    needsCheck = false;
    checkedAt = now;
    var reached = new HashMap<>(progress.positions());
    if (!targets.isEmpty()) {
      targets
          .getLast()
          .ends()
          .forEach((partition, end) -> reached.merge(partition, end, Math::max));
    }
    boolean isLate =
        !targets.isEmpty() && now - targets.getFirst().since() >= DIAGNOSIS_INTERVAL.toNanos();
    var started = check;
    return new CheckBatch.Entry(
        started,
        reached,
        isLate,
        result -> {
          isChecking = false;
          if (started == check) {
            checkEnded(result, poll, now);
          }
        });
  }

  private void checkEnded(EndOffsetCheck.Result result, long poll, long startedAt) {
    long now = context.nanos();
    checkFailure = null;
    switch (result) {
      case EndOffsetCheck.Ends ends -> endsFound(ends, poll, startedAt, now);
      case EndOffsetCheck.HistoryChanged(var reason) -> reload(reason, now);
      case EndOffsetCheck.Failed(var failure) -> {
        checkFailure = failure;
        needsCheck = true;
        checkDelay.failed(now);
      }
    }
  }

  private void endsFound(EndOffsetCheck.Ends ends, long poll, long startedAt, long now) {
    checkDelay.succeeded();
    checkedPoll = poll;
    topicId = ends.topicId();
    lastStableOffsets = ends.lastStableOffsets();
    if (!lastStableOffsets.isEmpty()
        && EndOffsetCheck.shorter(progress.positions(), lastStableOffsets).isEmpty()) {
      caughtUpAt = startedAt;
    }
    retention = ends.retention();
    isIncomplete = !source.settings().optional() && retention.incompletePartition().isPresent();
    if (holdsExpiredRows(now)) {
      expiredAt = now;
      reload("Kafka has deleted records that it contains", now);
    } else if (startedAt - renewedAt >= 0) {
      addTarget(new Target(poll, ends.highWatermarks(), startedAt), now);
    }
  }

  private boolean holdsExpiredRows(long now) {
    return progress.isLoaded()
        && !isIncomplete
        && now - expiredAt >= MIN_EXPIRY_INTERVAL.toNanos()
        && retention.hasRemovedAnyOf(progress.firstKeyedOffsets());
  }

  private void addTarget(Target target, long now) {
    if (target.ends().size() > partitions.size()) {
      partitions = Set.copyOf(target.ends().keySet());
      source.client().wakeUp();
    }
    var last = targets.peekLast();
    if (last == null) {
      advancedAt = now;
      targets.add(target);
    } else if (last.ends().equals(target.ends())) {
      targets.removeLast();
      targets.add(new Target(target.poll(), last.ends(), last.since()));
    } else if (last.poll() < target.poll()) {
      if (targets.size() == MAX_TARGETS) {
        targets.removeLast();
      }
      targets.add(target);
    }
    releaseReachedTargets(now);
  }

  private void releaseReachedTargets(long now) {
    while (progress.isLoaded() && !targets.isEmpty() && partitionsBehind().isEmpty()) {
      var reached = targets.removeFirst();
      caughtUpAt += Math.max(0, reached.since() - caughtUpAt);
      if (!isRenewed && now - caughtUpAt > MAX_TARGET_AGE.toNanos()) {
        renewTargets(now);
      } else {
        isRenewed = false;
        reachedPoll = reached.poll();
      }
    }
  }

  /**
   * Discards the pending high watermarks and requests new ones. After a gap, the old ones are no
   * longer sufficient, because compaction may have removed a row whose newer value lies beyond
   * them.
   */
  private void renewTargets(long now) {
    targets.clear();
    needsCheck = true;
    renewedAt = now;
    isRenewed = true;
  }

  private Set<Partition> partitionsBehind() {
    return EndOffsetCheck.shorter(progress.positions(), targets.getFirst().ends());
  }

  /** Whether the loader can take another turn. */
  boolean isReadDue(long now) {
    return !isReading
        && !isClosed
        && (progress.isLoaded() || !isIncomplete)
        && !partitions.isEmpty()
        && readDelay.nanosLeft(now) == 0;
  }

  /**
   * Whether the loader's next turn clears the store, which running stage calls may still be
   * reading.
   */
  boolean dropsRows() {
    return !hasStartedLoading;
  }

  /**
   * Starts a turn of the loader.
   *
   * @param maxBytes the memory that this table may use
   */
  ReadBatch.Entry startTurn(long maxBytes) {
    isReading = true;
    hasStartedLoading = true;
    var started = loader;
    var loadEnds = progress.isLoaded() ? Map.<Partition, Long>of() : targets.getFirst().ends();
    return new ReadBatch.Entry(
        started,
        topicId,
        partitions,
        loadEnds,
        maxBytes,
        next -> {
          isReading = false;
          if (started == loader) {
            turnEnded(next, maxBytes);
          }
        });
  }

  private void turnEnded(Progress next, long maxBytes) {
    long now = context.nanos();
    var previous = progress;
    progress = next;
    boolean hasAdvanced = !next.positions().equals(previous.positions());
    advancedAt = hasAdvanced ? now : advancedAt;
    if (hasAdvanced && previous.bytes() > 0 && now - caughtUpAt > retention.tombstoneLifeNanos()) {
      reload(
          "it was behind for longer than delete.retention.ms, and may have missed tombstones", now);
      return;
    }
    if (hasAdvanced && !previous.isLoaded()) {
      caughtUpAt = now;
    }
    if (next.isLoaded() && !previous.isLoaded()) {
      var took = Duration.ofNanos(now - loadStartedAt);
      events.accept(
          new WorkerEvent.TableLoaded(source.store().name(), next.rows(), next.bytes(), took));
    }
    renewTargetsAfterGap(previous, next, endsReadFailure(next, hasAdvanced, now), now);
    switch (next.stop()) {
      case DONE, MORE_PARTITIONS -> {
        needsCheck |= next.stop() == Stop.MORE_PARTITIONS;
        exceededLimit = next.isLoaded() ? -1 : exceededLimit;
        if (next.isLoaded() && readFailure == null) {
          readDelay.succeeded();
        }
      }
      case FULL -> {
        fullSince = previous.stop() == Stop.FULL ? fullSince : now;
        exceededLimit = maxBytes;
        readDelay.failed(now);
        if (now - fullSince >= RELOAD_DELAY.toNanos()) {
          reload("it did not fit into the memory, but may have become smaller", now);
        }
      }
      case POSITION_LOST -> {
        readDelay.failed(now);
        reload("the topic was recreated or truncated, or has deleted unread rows", now);
      }
      case BUSY, FAILED -> readDelay.failed(now);
    }
    releaseReachedTargets(now);
  }

  /** Updates {@link #readFailure}, and returns whether this turn has ended a failure. */
  private boolean endsReadFailure(Progress next, boolean hasAdvanced, long now) {
    if (next.stop() == Stop.FAILED) {
      readFailure = next.failure();
      readFailedAt = now;
      return false;
    }
    boolean ends =
        readFailure != null && (hasAdvanced || now - readFailedAt >= READ_FAILURE_LIFE.toNanos());
    readFailure = ends ? null : readFailure;
    return ends;
  }

  /** Renews the targets once the loader has finished a load, a failure or the wait for a row. */
  private void renewTargetsAfterGap(
      Progress previous, Progress next, boolean endsFailure, long now) {
    boolean isFirstUse = !previous.isLoaded() || (lacksFirstRow(previous) && !lacksFirstRow(next));
    if ((isFirstUse || endsFailure) && next.isLoaded() && checkedPoll > 0) {
      renewTargets(now);
      reachedPoll = isFirstUse ? -1 : reachedPoll;
    }
  }

  /** Whether the table has stopped loading because it does not fit. */
  boolean isTooLarge() {
    return exceededLimit >= 0;
  }

  /** Explains the wait of {@link #awaitsFirstRow}. */
  Delay emptiness() {
    return new Delay(
        ProblemCode.TABLE_EMPTY,
        "the topic has never had a record with a key; write its rows, correct its name, or declare"
            + " the table optional if it can be empty");
  }

  /**
   * Explains why the table is not loaded, or why it holds input back.
   *
   * @param stateBytes the memory of the worker's state stores
   */
  Delay delay(long now, long stateBytes) {
    var failure = checkFailure == null ? readFailure : checkFailure;
    if (failure != null) {
      return new Delay(failure.waitCause(), failure.getMessage());
    }
    if (isIncomplete) {
      return new Delay(
          ProblemCode.TABLE_INCOMPLETE,
          ("%s is not compacted and has lost records; write all rows again and then set"
                  + " cleanup.policy=compact, or declare the table optional if its rows can expire")
              .formatted(retention.incompletePartition().orElseThrow()));
    }
    if (isTooLarge()) {
      return memoryShortage(stateBytes);
    }
    if (dropsRows() && !targets.isEmpty() && reachedPoll >= 0) {
      return new Delay(
          ProblemCode.TABLE_LOADING,
          "the table is reloaded when the stage's running calls have returned; if this persists, find out what they are waiting for");
    }
    var behind = targets.isEmpty() ? Set.<Partition>of() : partitionsBehind();
    for (var partition : behind) {
      long position = progress.positions().getOrDefault(partition, -1L);
      if (lastStableOffsets.getOrDefault(partition, Long.MAX_VALUE) <= position) {
        return new Delay(
            ProblemCode.TABLE_OPEN_TRANSACTION,
            ("a transaction is open in %s at offset %d; commit the transactions of the topic's"
                    + " producer more often, or find a hanging one with kafka-transactions.sh")
                .formatted(partition, position));
      }
    }
    long waitsSince = targets.isEmpty() ? checkedAt : advancedAt;
    if (now - waitsSince >= MAX_STANDSTILL.toNanos()) {
      var silence = TableUnavailableException.unreachable("the brokers do not return its records");
      return new Delay(silence.waitCause(), silence.getMessage());
    }
    return new Delay(
        ProblemCode.TABLE_LOADING,
        (progress.isLoaded() ? "the worker is reading the latest rows" : "the table is loading")
            + "; if this persists, check the brokers and the worker's fetch quota");
  }

  private Delay memoryShortage(long stateBytes) {
    if (stateBytes > 0) {
      return new Delay(
          ProblemCode.TABLE_TOO_LARGE,
          ("the table requires more than the %d MiB that %d MiB of state leave; add workers to spread"
                  + " the state, or raise the memory limit or stateMemoryPercent (-Xmx in the library)")
              .formatted(exceededLimit >> 20, stateBytes >> 20));
    }
    return new Delay(
        ProblemCode.TABLE_TOO_LARGE,
        ("the table requires more than the %d MiB that are available to it in each worker; raise"
                + " the stage's memory limit or stateMemoryPercent (-Xmx in the library)")
            .formatted(exceededLimit >> 20));
  }

  void close() {
    isClosed = true;
    loader.cancel();
  }
}
