package io.hamstring.stage;

import io.hamstring.stage.internal.StageInitializer;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Passes the records of a batch to a {@link StatefulRecordProcessor}. */
sealed class StatefulRecordAdapter implements StatefulStageProcessor, StageInitializer.Adapter
    permits TimerAdapter {

  private final StatefulRecordProcessor processor;
  private List<String> outputTopics = List.of();
  private RecordObserver observer = RecordObserver.NONE;

  StatefulRecordAdapter(StatefulRecordProcessor processor) {
    this.processor = processor;
  }

  @Override
  public void init(StageContext context) {
    init(context, LookupTables.NONE);
  }

  @Override
  public void init(StageContext context, LookupTables tables) {
    outputTopics = context.outputTopics();
    observer = context.observer();
    StageInitializer.init(processor, context, tables);
  }

  @Override
  public Result<Void> process(Batch batch, StateStore store) throws Exception {
    return processEach(batch, store, () -> false).checkedFor(batch).orThrow();
  }

  @Override
  public PartialResult<StateSnapshot> processUntilFailure(Batch batch, StateSnapshot state) {
    return processUntilStopped(batch, state, () -> false);
  }

  @Override
  public PartialResult<StateSnapshot> processUntilStopped(
      Batch batch, StateSnapshot state, BooleanSupplier shouldStop) {
    var store = state.openForCall();
    var partial = processEach(batch, store, shouldStop);
    var done = partial.result();
    return new PartialResult<>(
        new Result<>(
            done.outputs(), done.recordsWithoutOutput(), done.rejectedRecords(), store.snapshot()),
        partial.records(),
        partial.failure());
  }

  PartialResult<Void> processEach(Batch batch, StateStore store, BooleanSupplier shouldStop) {
    return RecordOutput.processEach(
        batch,
        outputTopics,
        shouldStop,
        (record, output) -> {
          var before = store.snapshot();
          store.advanceTo(record);
          try {
            output.process(observer, (input, outputs) -> processor.process(input, store, outputs));
          } catch (Exception failure) {
            // Throw StateLimitException if the store is full, because the stage may have wrapped
            // that exception in another one.
            store.requireRoom();
            store.rollBackTo(before);
            throw failure;
          }
          if (output.isRejected()) {
            store.rollBackTo(before);
          }
        });
  }

  @Override
  public void close() {
    processor.close();
  }
}
