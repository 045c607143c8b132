package io.hamstring.recovery.loop;

import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.stage.Batch;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.StageProcessor;

/** Calls the stage's processor and catches its failures. Safe to use from any thread. */
record StageCaller(StageProcessor<Object> processor) {

  /**
   * How a call has ended.
   *
   * @param partial null if the stage threw without saying which record failed
   * @param processorReady whether the stage's processor could process other batches
   */
  record Outcome(PartialResult<?> partial, Throwable failure, boolean processorReady) {

    boolean isUnavailable() {
      return failure instanceof ProcessorUnavailableException;
    }

    /** Whether all records were processed and none was rejected. */
    boolean isClean() {
      return failure == null && partial.result().rejectedRecords().isEmpty();
    }
  }

  Outcome call(Batch batch, Object stageState) {
    if (batch.records().get(0) instanceof UnreadableRecords unreadable) {
      return new Outcome(null, new IllegalStateException(unreadable.reason()), true);
    }
    try {
      var partial = processor.processUntilFailure(batch, stageState).checkedFor(batch);
      boolean isUnavailable = partial.failure() instanceof ProcessorUnavailableException;
      return new Outcome(partial, partial.failure(), !isUnavailable || isProcessorReady());
    } catch (ProcessorUnavailableException unavailable) {
      return new Outcome(null, unavailable, isProcessorReady());
    } catch (Exception | LinkageError | StackOverflowError | AssertionError failure) {
      return new Outcome(null, failure, true);
    }
  }

  private boolean isProcessorReady() {
    try {
      processor.prepare();
      return true;
    } catch (ProcessorUnavailableException notReady) {
      return false;
    } catch (InterruptedException cancelled) {
      return true;
    }
  }
}
