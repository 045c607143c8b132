package io.hamstring.stage;

import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.stage.internal.StageInitializer;
import io.hamstring.stage.internal.TimerRecord;
import io.hamstring.stage.internal.TimerStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Passes records and timers to a {@link TimerProcessor}. Timers fire only in calls without records,
 * so that a failure or crash is never attributed to the wrong one. A call with records ends before
 * a record that a timer precedes, and the worker then decides whether that timer is due.
 */
final class TimerAdapter extends StatefulRecordAdapter implements DueProcessor {

  TimerAdapter(TimerProcessor processor) {
    super(new Dispatcher(processor));
  }

  /** Runs a timer like a record, with the same outputs, rollback and tracing. */
  private record Dispatcher(TimerProcessor processor) implements StatefulRecordProcessor {

    @Override
    public void process(InputRecord record, StateStore store, RecordOutput output)
        throws Exception {
      var timers = new TimerStore(store);
      if (record instanceof TimerRecord timer) {
        timers.cancel(timer.key(), timer.name());
        processor.onTimer(timer, store, timers, output);
      } else {
        processor.process(record, store, timers, output);
      }
    }

    @Override
    public void init(StageContext context, LookupTables tables) {
      StageInitializer.init(processor, context, tables);
    }

    @Override
    public void close() {
      processor.close();
    }
  }

  @Override
  public PartialResult<StateSnapshot> processUntilStopped(
      Batch batch, StateSnapshot state, BooleanSupplier shouldStop) {
    return super.processUntilStopped(batch, state.withRoomForItsSize(), shouldStop);
  }

  @Override
  PartialResult<Void> processEach(Batch batch, StateStore store, BooleanSupplier shouldStop) {
    var timers = new TimerStore(store);
    // The condition is evaluated once after each record.
    var following = batch.records().listIterator(Math.min(1, batch.size()));
    return super.processEach(
        batch,
        store,
        () ->
            (following.hasNext() && timers.isDueBefore(following.next()))
                || shouldStop.getAsBoolean());
  }

  /** Ends before a failing timer, unless it is the first, so that the earlier work is committed. */
  @Override
  public Result<StateSnapshot> processDue(DueCall call, StateSnapshot state) throws Exception {
    var outputs = new ArrayList<OutputRecord>();
    var latest = state;
    long bytes = 0;
    for (int fired = 0; fired < call.maxEntries(); fired++) {
      // Look up each timer anew, because the previous one may have set or cancelled others.
      var next = TimerStore.first(latest).filter(timer -> timer.time() <= call.before());
      if (next.isEmpty()) {
        break;
      }
      Result<StateSnapshot> result;
      try {
        result = fire(call.recordOf(next.get()), latest);
      } catch (Exception failure) {
        if (fired == 0 || failure instanceof InterruptedException) {
          throw failure;
        }
        break;
      }
      outputs.addAll(result.outputs());
      bytes += result.state().totals().changedBytes() - latest.totals().changedBytes();
      bytes += result.outputs().stream().mapToLong(OutputRecord::size).sum();
      latest = result.state();
      if (bytes >= call.maxBytes() || call.shouldStop().getAsBoolean()) {
        break;
      }
    }
    return new Result<>(outputs, List.of(), List.of(), latest);
  }

  private Result<StateSnapshot> fire(TimerRecord timer, StateSnapshot state) throws Exception {
    var result = processUntilFailure(new Batch(timer.partition(), List.of(timer)), state).orThrow();
    if (!result.rejectedRecords().isEmpty()) {
      throw new UndecidedFailureException(
          "onTimer rejected its timer (%s), but a timer cannot be dead-lettered; return without output instead"
              .formatted(result.rejectedRecords().getFirst().reason()),
          null);
    }
    return result;
  }

  @Override
  public boolean firesTimers() {
    return true;
  }

  @Override
  public Duration lateness() {
    return Duration.ZERO;
  }

  @Override
  public long bufferedRecords(StateSnapshot state) {
    return 0;
  }
}
