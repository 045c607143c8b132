package io.hamstring.recovery.loop;

import io.hamstring.recovery.client.UnreadableRecords;
import io.hamstring.recovery.commit.ProcessedBatch;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.failure.FailureCause;
import io.hamstring.recovery.failure.OutputLimit;
import io.hamstring.recovery.failure.UnreadableInput;
import io.hamstring.recovery.partition.Call;
import io.hamstring.recovery.partition.CallOutcome;
import io.hamstring.recovery.partition.JoinedResult;
import io.hamstring.recovery.partition.OutputKeyFormats;
import io.hamstring.recovery.partition.PartitionSettings;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.CallGuard;
import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.stage.internal.TimerStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Passes the records of a call to the stage's processor, and catches its failures. A fast stage
 * gets several batches in one call, because handing each batch to a thread would cost more than
 * processing it. For the same reason, a call can continue after a rejected record. Safe to use from
 * any thread.
 *
 * @param isStopping whether the worker was asked to stop
 */
record StageCaller(
    StageProcessor<Object> processor,
    CallGuard guard,
    LoopContext context,
    PartitionSettings settings,
    boolean rejectDataErrors,
    OutputLimit outputLimit,
    OutputKeyFormats keyFormats,
    BooleanSupplier isStopping) {

  static final String STATE_IS_REFUSED =
      "parallelRecords cannot be used for a stage with state or a look-back, because its state changes in the order of a partition; remove it, and use more partitions and threads instead";

  /**
   * A call starts no further batch after this time, so that other partitions can use the thread.
   */
  private static final long TIME_SLICE_NANOS = 20_000_000;

  /** A call continues with its next batch only if the previous batch took less than this. */
  private static final long QUICK_BATCH_NANOS = 5_000_000;

  /** The outcome of processing one batch; {@code result} is null if no record has a result. */
  private record Attempt(
      int records, Result<?> result, Throwable failure, int failedRecords, long outputBytes) {

    static Attempt failed(Throwable failure, int failedRecords) {
      return new Attempt(0, null, failure, failedRecords, 0);
    }

    boolean isClean() {
      return failure == null && result.rejectedRecords().isEmpty();
    }
  }

  /**
   * Processes at least one record, and more until one fails or a limit is reached.
   *
   * @param passesRejections whether rejected records are expected to be dead-lettered or skipped,
   *     in which case the call continues after them
   */
  CallOutcome call(
      Call call, Batch all, Object stageState, long maxOutputBytes, boolean passesRejections) {
    var shouldStop = shouldStop(call);
    JoinedResult earlier = null;
    var state = stageState;
    long startedAt = context.nanos();
    long batchStartedAt = startedAt;
    long bytes = 0;
    int from = 0;
    while (true) {
      int to = from + batchSize(all.records(), from, maxOutputBytes);
      var last = attempt(call, part(all, from, to), state, shouldStop);
      if (passesRejections && all.size() > 1 && isRejection(last)) {
        last = withRejection(last, all.records().get(from + last.records()), state);
      }
      long now = context.nanos();
      to = from + last.records();
      boolean hasPassed = passesRejections ? last.failure() == null : last.isClean();
      boolean hasTime =
          now - startedAt < TIME_SLICE_NANOS && now - batchStartedAt < QUICK_BATCH_NANOS;
      boolean mayContinue = to < all.size() && hasPassed && hasTime;
      bytes += last.outputBytes();
      boolean isFull = bytes >= maxOutputBytes;
      if (!mayContinue
          || isFull
          || shouldStop.getAsBoolean()
          || hasTimerBefore(last, all.records().get(to))) {
        return outcome(earlier, from, last, hasPassed, now - batchStartedAt);
      }
      earlier = (earlier == null ? new JoinedResult(all.size()) : earlier).add(last.result());
      state = last.result().state();
      batchStartedAt = now;
      from = to;
    }
  }

  private static boolean hasTimerBefore(Attempt done, InputRecord next) {
    return done.result().state() instanceof StateSnapshot store
        && TimerStore.isDueBefore(store, next);
  }

  /**
   * Processes due entries of the store. The outcome has one part without records, or a failure.
   *
   * @param none the call's empty batch
   */
  CallOutcome callWithoutRecords(Call call, Batch none, DueCall due, StateSnapshot state) {
    long startedAt = context.nanos();
    try {
      var stage = DueProcessor.of(processor).orElseThrow();
      var result =
          guard
              .run(
                  none,
                  () -> call.isCancelled,
                  () -> new PartialResult<>(stage.processDue(due, state), 0, null))
              .result();
      if (result.state().totals().checksum() == state.totals().checksum()) {
        throw new IllegalStateException("the stage has not processed its due entry");
      }
      // The producer checks the sizes, because the outputs can still lose headers.
      var refusal = keyFormats.refusalOf(result.outputs());
      if (refusal.isPresent()) {
        throw refusal.get();
      }
      var part = new CallOutcome.Part(0, result, false);
      return new CallOutcome(List.of(part), null, 0, true, context.nanos() - startedAt);
    } catch (Exception | LinkageError | StackOverflowError | AssertionError failure) {
      return new CallOutcome(
          List.of(), failure, 0, isReadyAfter(failure), context.nanos() - startedAt);
    }
  }

  /** Whether the call should return as soon as it can. */
  BooleanSupplier shouldStop(Call call) {
    return () -> call.shouldStop() || isStopping.getAsBoolean();
  }

  /**
   * Whether processing failed on a single record that can never succeed. The call can then reject
   * that record and continue. Always false if the stage has a look-back or stores its own offsets,
   * because such a stage requires a separate batch for each failed record.
   */
  private boolean isRejection(Attempt attempt) {
    return attempt.failedRecords() == 1
        && !settings.hasLookBack()
        && !settings.storesDeliveries()
        && FailureCause.of(attempt.failure(), rejectDataErrors) == FailureCause.RECORD;
  }

  private static Attempt withRejection(Attempt attempt, InputRecord record, Object stateBefore) {
    var done = attempt.records() > 0 ? attempt.result() : new Result.Builder().build(stateBefore);
    var rejected = new ArrayList<>(done.rejectedRecords());
    rejected.add(
        new RejectedRecord(record, FailureCause.describe(attempt.failure()), attempt.failure()));
    var result = new Result<>(done.outputs(), done.recordsWithoutOutput(), rejected, done.state());
    return new Attempt(
        attempt.records() + 1,
        result,
        null,
        0,
        attempt.outputBytes() + record.size() + ProcessedBatch.FAILURE_BYTES);
  }

  /**
   * The size of the next batch. If batches can grow, it includes all remaining records that fit in
   * {@code maxBytes}.
   */
  int batchSize(List<? extends InputRecord> records, int from, long maxBytes) {
    int available = records.size() - from;
    if (available <= settings.batchSize() || !settings.growsBatches()) {
      return Math.min(available, settings.batchSize());
    }
    long bytes = 0;
    for (int fitting = 0; fitting < available; fitting++) {
      bytes += records.get(from + fitting).size();
      if (bytes > maxBytes) {
        return Math.max(settings.batchSize(), fitting);
      }
    }
    return available;
  }

  private static Batch part(Batch all, int from, int to) {
    return to - from == all.size()
        ? all
        : new Batch(
            all.partition(),
            all.records().subList(from, to),
            all.topicId(),
            all.position(),
            all.mayReject());
  }

  private Attempt attempt(Call call, Batch batch, Object state, BooleanSupplier shouldStop) {
    try {
      if (batch.records().getFirst() instanceof UnreadableRecords unreadable) {
        var failure = new IllegalStateException(unreadable.reason());
        UnreadableInput.mark(failure);
        throw failure;
      }
      var partial =
          guard.run(
              batch,
              () -> call.isCancelled,
              () -> processor.processUntilStopped(batch, state, shouldStop));
      boolean hasStopped =
          partial.failure() == null && partial.records() > 0 && partial.records() < batch.size();
      var result =
          Objects.requireNonNull(
              (hasStopped ? partial : partial.checkedFor(batch)).result(), "result");
      var attempt =
          new Attempt(
              partial.records(),
              settings.hasKeyLanes() ? forKeyLanes(result) : result,
              partial.failure(),
              partial.failure() == null ? 0 : partial.failedRecords(),
              ProcessedBatch.outputBytesOf(result));
      return withCheckedOutputs(batch, attempt);
    } catch (Exception | LinkageError | StackOverflowError | AssertionError failure) {
      return Attempt.failed(failure, batch.size());
    }
  }

  /**
   * Returns a failed attempt if an output record is too large or its key has the wrong format, and
   * otherwise {@code attempt}. The whole batch fails, because its state includes the changes of all
   * records, and because a smaller batch may produce an output that fits. Look-back batches, which
   * reread committed records, are exempt, because their outputs are never sent.
   */
  private Attempt withCheckedOutputs(Batch batch, Attempt attempt) {
    if (attempt.records() == 0
        || batch.records().getFirst().offset() < batch.position().committedOffset()) {
      return attempt;
    }
    var outputs = attempt.result().outputs();
    return Optional.of(outputLimit)
        .filter(limit -> limit.isExceededBy(attempt.outputBytes()))
        .<Exception>flatMap(limit -> limit.refusalOf(outputs))
        .or(() -> keyFormats.refusalOf(outputs))
        .map(refusal -> Attempt.failed(refusal, attempt.records()))
        .orElse(attempt);
  }

  /**
   * Prepares a result for {@code parallelRecords}. Throws if the result has state, which that mode
   * does not support. The lists are copied to drop their spare capacity, because the result may
   * wait a long time for earlier records.
   */
  private static Result<?> forKeyLanes(Result<?> result) throws ProcessorUnavailableException {
    if (result.state() != null) {
      throw new ProcessorUnavailableException(STATE_IS_REFUSED, null);
    }
    return new Result<Void>(
        List.copyOf(result.outputs()),
        List.copyOf(result.recordsWithoutOutput()),
        List.copyOf(result.rejectedRecords()),
        null);
  }

  /**
   * Builds the outcome of a call from its earlier, fast batches and its last batch, which took
   * {@code lastNanos}.
   */
  private CallOutcome outcome(
      JoinedResult earlier, int earlierRecords, Attempt last, boolean hasPassed, long lastNanos) {
    int records = earlierRecords + last.records();
    long quickNanos = QUICK_BATCH_NANOS * Math.max(1, last.records() / settings.batchSize());
    if (hasPassed && spansSeveralBatches(records) && lastNanos < quickNanos) {
      var result = earlier == null ? last.result() : earlier.add(last.result()).build();
      var all = new CallOutcome.Part(records, result, true);
      return new CallOutcome(List.of(all), null, 0, true, lastNanos);
    }
    var parts = new ArrayList<CallOutcome.Part>(2);
    if (earlier != null && earlier.hasRejections() && last.records() > 0) {
      parts.add(new CallOutcome.Part(records, earlier.add(last.result()).build(), false));
    } else {
      if (earlier != null) {
        // Pass isQuick = false, although the earlier batches were fast. After an abort, records
        // marked as quick are processed again, which would also repeat the slow last batch.
        parts.add(new CallOutcome.Part(earlierRecords, earlier.build(), false));
      }
      if (last.records() > 0) {
        parts.add(new CallOutcome.Part(last.records(), last.result(), false));
      }
    }
    return new CallOutcome(
        parts, last.failure(), last.failedRecords(), isReadyAfter(last.failure()), lastNanos);
  }

  /** Whether the processor is ready after a call. The failure can be null. */
  private boolean isReadyAfter(Throwable failure) {
    return failure == null || FailureCause.of(failure) != FailureCause.OUTAGE || isProcessorReady();
  }

  private boolean spansSeveralBatches(int records) {
    return records / 2 >= settings.batchSize();
  }

  private boolean isProcessorReady() {
    try {
      processor.prepare();
      return true;
    } catch (ProcessorUnavailableException notReady) {
      return false;
    } catch (InterruptedException cancelled) {
      return true;
    } catch (RuntimeException failure) {
      return FailureCause.of(failure) != FailureCause.OUTAGE;
    }
  }
}
