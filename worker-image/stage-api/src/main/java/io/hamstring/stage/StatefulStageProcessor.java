package io.hamstring.stage;

/**
 * A {@link StageProcessor} with a {@link StateStore} per input partition. Results must not depend
 * on batch boundaries, which can change after a failure.
 *
 * <p>If the stage defines a {@link #lookBack()} and a store cannot be restored, the worker rebuilds
 * the store from that many earlier records. The worker also continues if it is not authorized to
 * use the changelog topic. Without a look-back, the partition is blocked until the topic is
 * accessible.
 */
@FunctionalInterface
public interface StatefulStageProcessor extends StageProcessor<StateSnapshot> {

  /** Returns a stage that passes each record to {@code processor}. */
  static StatefulStageProcessor of(StatefulRecordProcessor processor) {
    return new StatefulRecordAdapter(processor);
  }

  /** Returns a stage that passes each record and each due timer to {@code processor}. */
  static StatefulStageProcessor of(TimerProcessor processor) {
    return new TimerAdapter(processor);
  }

  /**
   * Processes a batch. If this method throws an exception, its state changes are rolled back. The
   * store cannot tell which record caused a change, so use {@link StateStore#rollBackTo} for a
   * record that you pass to {@link Result.Builder#reject} after changing the store.
   */
  Result<Void> process(Batch batch, StateStore store) throws Exception;

  @Override
  default Result<StateSnapshot> process(Batch batch, StateSnapshot state) throws Exception {
    var store = state.openForCall();
    Result<Void> result;
    try {
      result = process(batch, store);
    } catch (Exception failure) {
      // Throw StateLimitException if the store is full, because the stage may have wrapped that
      // exception in another one.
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
