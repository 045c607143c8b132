package io.hamstring.recovery.lookup;

import io.hamstring.contract.report.LookupReport;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.StateUsage;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.context.WorkerEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports the lookup tables of a worker, and logs their problems. Used by the loop thread only. */
final class LookupReporter {

  /** Input is held briefly all the time, so only a longer hold is reported. */
  private static final Duration MIN_REPORTED_HOLD = Duration.ofSeconds(1);

  private static final Duration MIN_LOGGED_WAIT = Duration.ofSeconds(10);

  private final LoopContext context;
  private final HeldInput input;
  private final FeederChain feeders;
  private final long limit;
  private final Consumer<WorkerEvent> events;
  private final Map<TableFollower, LookupReport.Wait> reported = new HashMap<>();
  private final Map<TableFollower, ProblemCode> logged = new HashMap<>();
  private final Map<TableFollower, WaitShare> waitShares = new HashMap<>();
  private boolean nearlyFull;

  LookupReporter(
      LoopContext context,
      HeldInput input,
      FeederChain feeders,
      long limit,
      Consumer<WorkerEvent> events) {
    this.context = context;
    this.input = input;
    this.feeders = feeders;
    this.limit = limit;
    this.events = events;
  }

  /**
   * Builds the report of all tables.
   *
   * @param state null for a stateless stage
   */
  LookupReport report(List<TableFollower> tables, StateUsage state) {
    long stateBytes = state == null ? 0 : state.unexpiredBytes();
    var reports = tables.stream().map(table -> report(table, stateBytes)).toList();
    long used = reports.stream().mapToLong(LookupReport.Table::bytes).sum() + stateBytes;
    int threshold = nearlyFull ? StateUsage.CLEAR_PERCENT : StateUsage.WARNING_PERCENT;
    nearlyFull = 100.0 * used / limit >= threshold || (state != null && state.nearlyFull());
    return new LookupReport(reports, limit, nearlyFull);
  }

  private LookupReport.Table report(TableFollower table, long stateBytes) {
    var progress = table.progress();
    var wait = waitFor(table, stateBytes);
    reported.put(table, wait);
    log(table, wait);
    boolean waitsForCommit = wait != null && wait.cause() == ProblemCode.TABLE_OPEN_TRANSACTION;
    var waitShare = waitShares.computeIfAbsent(table, _ -> new WaitShare(context.nanos()));
    return new LookupReport.Table(
        table.source.store().name(),
        table.source.topic(),
        progress.rows(),
        progress.bytes(),
        progress.keylessRecords(),
        progress.isLoaded(),
        wait,
        progress.keysInSeveralPartitions(),
        waitShare.sample(waitsForCommit, context.nanos()));
  }

  /** Null if the worker does not wait for this table. */
  private LookupReport.Wait waitFor(TableFollower table, long stateBytes) {
    long now = context.nanos();
    boolean isUnusable = table.reachedPoll() < 0 || table.isTooLarge();
    if (isUnusable || waitsOnlyForFirstRow(table)) {
      var delay = isUnusable ? table.delay(now, stateBytes) : table.emptiness();
      var previous = reported.get(table);
      boolean continues = previous != null && previous.cause() == delay.cause();
      return describe(table, delay, continues ? previous.since() : context.now());
    }
    return input
        .oldestAfter(table.reachedPoll())
        .filter(fetchedAt -> now - fetchedAt.nanos() >= MIN_REPORTED_HOLD.toNanos())
        .flatMap(
            fetchedAt ->
                delayOfInput(table, now, stateBytes)
                    .map(delay -> describe(table, delay, fetchedAt.wallClock())))
        .orElse(null);
  }

  /** An empty table is not reported without input, or while the rows for it may be on their way. */
  private boolean waitsOnlyForFirstRow(TableFollower table) {
    return table.awaitsFirstRow()
        && input.hasUnprocessedRecords()
        && input.oldestPollAfter(0).orElse(0L) <= table.reachedPoll();
  }

  /** Why the oldest held record waits; empty if it waits for the feeder of another table. */
  private Optional<TableFollower.Delay> delayOfInput(
      TableFollower table, long now, long stateBytes) {
    if (input.oldestPollAfter(table.reachedPoll()).orElseThrow() <= feeders.clearedPoll()) {
      return Optional.of(table.delay(now, stateBytes));
    }
    return feeders.delayOf(table.source.topic());
  }

  private static LookupReport.Wait describe(
      TableFollower table, TableFollower.Delay delay, Instant since) {
    var detail =
        "waiting for lookup table %s (topic %s): %s"
            .formatted(table.source.store().name(), table.source.topic(), delay.description());
    return new LookupReport.Wait(delay.cause(), detail, since);
  }

  private void log(TableFollower table, LookupReport.Wait wait) {
    if (wait == null) {
      logged.remove(table);
      return;
    }
    boolean isRoutine =
        wait.cause() == ProblemCode.TABLE_LOADING
            || ((wait.cause() == ProblemCode.TABLE_OPEN_TRANSACTION
                    || wait.cause() == ProblemCode.TABLE_FEEDER)
                && wait.since().plus(MIN_LOGGED_WAIT).isAfter(context.now()));
    if (!isRoutine && logged.put(table, wait.cause()) != wait.cause()) {
      events.accept(new WorkerEvent.TableProblem(wait.detail()));
    }
  }
}
