package io.hamstring.recovery.loop;

import io.hamstring.contract.settings.SortSettings;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.time.SortProcessor;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Wraps the real sort, which writes {@code out} and rejects late records, so that calls can fail.
 */
final class DisturbedSort implements StageProcessor<StateSnapshot>, DueProcessor.Wrapper {

  static final Duration LATENESS = Duration.ofSeconds(10);

  Consumer<Batch> beforeRecords = _ -> {};

  /** Gets the result of each call without records, and can throw instead of returning it. */
  Consumer<Result<StateSnapshot>> afterDueWork = _ -> {};

  private final boolean isNonBlocking;

  /** No timestamp is from the future of this clock. */
  private final SortProcessor sort =
      new SortProcessor(
          new SortSettings(LATENESS, SortSettings.Late.REJECT),
          List.of(Scenario.OUT),
          Clock.fixed(Instant.parse("2100-01-01T00:00:00Z"), ZoneOffset.UTC));

  DisturbedSort(boolean isNonBlocking) {
    this.isNonBlocking = isNonBlocking;
  }

  @Override
  public Result<StateSnapshot> process(Batch batch, StateSnapshot state) {
    beforeRecords.accept(batch);
    return sort.process(batch, state);
  }

  @Override
  public StateSnapshot initialState() {
    return sort.initialState();
  }

  @Override
  public Optional<Duration> targetBatchTime() {
    return sort.targetBatchTime();
  }

  @Override
  public boolean isNonBlocking() {
    return isNonBlocking;
  }

  @Override
  public Optional<DueProcessor> dueProcessor() {
    return Optional.of(
        new DueProcessor() {
          @Override
          public Duration lateness() {
            return sort.lateness();
          }

          @Override
          public Result<StateSnapshot> processDue(DueCall call, StateSnapshot state) {
            var result = sort.processDue(call, state);
            afterDueWork.accept(result);
            return result;
          }
        });
  }
}
