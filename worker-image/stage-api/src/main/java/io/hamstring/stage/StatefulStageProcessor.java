package io.hamstring.stage;

/**
 * A {@link StageProcessor} with a {@link StateStore} per input partition. Its results must not
 * depend on where batches begin and end, because that can differ after a failure.
 *
 * <p>With a {@link #lookBack()}, the worker fills a store that it cannot restore from that many
 * earlier records, and continues if it may not use the changelog topic. Without one, the partition
 * waits for the topic.
 */
@FunctionalInterface
public interface StatefulStageProcessor extends StageProcessor<StateSnapshot> {

  /** Returns a stage that passes each record to {@code processor}. */
  static StatefulStageProcessor of(StatefulRecordProcessor processor) {
    return new StatefulRecordAdapter(processor);
  }

  /** Processes a batch. If it throws, its changes of the store are undone. */
  Result<Void> process(Batch batch, StateStore store) throws Exception;

  @Override
  default Result<StateSnapshot> process(Batch batch, StateSnapshot state) throws Exception {
    var store = state.open(batch.records());
    Result<Void> result;
    try {
      result = process(batch, store);
    } catch (Exception failure) {
      // The stage may have wrapped the store's exception.
      store.requireRoom();
      throw failure;
    }
    return new Result<>(
        result.outputs(),
        result.recordsWithoutOutput(),
        result.rejectedRecords(),
        store.snapshot());
  }

  @Override
  default StateSnapshot initialState() {
    return StateSnapshot.EMPTY;
  }
}
