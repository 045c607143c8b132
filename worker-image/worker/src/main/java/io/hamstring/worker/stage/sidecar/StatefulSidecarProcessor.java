package io.hamstring.worker.stage.sidecar;

import io.hamstring.stage.Batch;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.stage.internal.DueCall;
import io.hamstring.stage.internal.DueProcessor;
import io.hamstring.stage.internal.TimerStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A sidecar with the {@code state} setting. The worker manages its store like that of a Java stage.
 */
public record StatefulSidecarProcessor(SidecarProcessor sidecar)
    implements StatefulStageProcessor, DueProcessor.Wrapper {

  @Override
  public Optional<DueProcessor> dueProcessor() {
    return sidecar.hasTimers() ? Optional.of(new DueTimers(sidecar)) : Optional.empty();
  }

  @Override
  public Result<Void> process(Batch batch, StateStore store) throws Exception {
    return sidecar.sendAll(batch, store);
  }

  @Override
  public PartialResult<StateSnapshot> processUntilStopped(
      Batch batch, StateSnapshot state, BooleanSupplier shouldStop) throws InterruptedException {
    var store = (sidecar.hasTimers() ? state.withRoomForItsSize() : state).open();
    var part = sidecar.sendFirst(batch, store);
    var done = part.result();
    return new PartialResult<>(
        new Result<>(
            done.outputs(),
            done.recordsWithoutOutput(),
            done.rejectedRecords(),
            part.records() == 0 ? state : store.snapshot()),
        part.records(),
        part.failure(),
        part.failedRecords());
  }

  @Override
  public Optional<Duration> targetBatchTime() {
    return sidecar.targetBatchTime();
  }

  @Override
  public void prepare() throws ProcessorUnavailableException {
    sidecar.prepare();
  }

  @Override
  public Optional<String> unreadyReason() {
    return sidecar.unreadyReason();
  }

  @Override
  public void close() {
    sidecar.close();
  }

  /** Fires the due timers of a sidecar that has announced {@link Feature#TIMERS}. */
  private record DueTimers(SidecarProcessor sidecar) implements DueProcessor {

    @Override
    public boolean firesTimers() {
      return true;
    }

    @Override
    public Duration lateness() {
      return Duration.ZERO;
    }

    @Override
    public Result<StateSnapshot> processDue(DueCall call, StateSnapshot state) throws Exception {
      var store = state.withRoomForItsSize().open();
      var outputs = sidecar.fire(TimerStore.due(state, call), store);
      return new Result<>(outputs, List.of(), List.of(), store.snapshot());
    }
  }
}
