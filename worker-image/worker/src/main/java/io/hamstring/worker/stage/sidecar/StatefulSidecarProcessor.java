package io.hamstring.worker.stage.sidecar;

import io.hamstring.stage.Batch;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulStageProcessor;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A sidecar with the {@code state} setting. The worker manages its store like that of a Java stage.
 */
public record StatefulSidecarProcessor(SidecarProcessor sidecar) implements StatefulStageProcessor {

  @Override
  public Result<Void> process(Batch batch, StateStore store) throws Exception {
    return sidecar.sendAll(batch, store);
  }

  @Override
  public PartialResult<StateSnapshot> processUntilStopped(
      Batch batch, StateSnapshot state, BooleanSupplier shouldStop) throws InterruptedException {
    var store = state.open();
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
}
