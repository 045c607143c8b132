package io.hamstring.recovery.loop;

import io.hamstring.recovery.commit.ProcessedBatch;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.loop.StageCaller.Outcome;
import io.hamstring.stage.Batch;
import java.util.function.BooleanSupplier;

/**
 * Processes consecutive batches of a partition in one turn of a processing thread. For a fast
 * stage, handing over each batch would cost more than processing it. Safe to use from any thread.
 *
 * @param batchSize the most records that one call of the stage gets
 * @param isStopping whether no further batch may start
 */
record BatchSeries(
    StageCaller caller, LoopContext context, int batchSize, BooleanSupplier isStopping) {

  /** After this time the thread is offered to the other partitions. */
  static final long TURN_NANOS = 5_000_000;

  /**
   * How a turn has ended. The records after its last batch were not processed.
   *
   * @param earlier the result of the batches before the last one, which all succeeded
   * @param lastNanos how long the last batch took
   */
  record Turn(
      JoinedResult earlier, int earlierRecords, Outcome last, int lastRecords, long lastNanos) {}

  /** Processes at least one batch, and more until one fails or a limit is reached. */
  Turn process(Batch all, Object stageState, long maxOutputBytes) {
    var earlier = new JoinedResult(all.size());
    var state = stageState;
    long startedAt = context.nanos();
    long batchStartedAt = startedAt;
    long bytes = 0;
    int from = 0;
    while (true) {
      int to = from + Math.min(batchSize, all.size() - from);
      var outcome = caller.call(part(all, from, to), state);
      long now = context.nanos();
      boolean mayContinue = to < all.size() && outcome.isClean() && now - startedAt < TURN_NANOS;
      bytes += mayContinue ? ProcessedBatch.outputBytesOf(outcome.partial().result()) : 0;
      if (!mayContinue || bytes >= maxOutputBytes || isStopping.getAsBoolean()) {
        return new Turn(earlier, from, outcome, to - from, now - batchStartedAt);
      }
      earlier.add(outcome.partial().result());
      state = outcome.partial().result().state();
      batchStartedAt = now;
      from = to;
    }
  }

  private static Batch part(Batch all, int from, int to) {
    return to - from == all.size()
        ? all
        : new Batch(all.partition(), all.records().subList(from, to), all.topicId());
  }
}
