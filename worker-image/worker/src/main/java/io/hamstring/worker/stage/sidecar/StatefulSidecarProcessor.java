package io.hamstring.worker.stage.sidecar;

import io.hamstring.stage.Batch;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.worker.stage.sidecar.SidecarProcessor.BatchRejectedException;
import java.time.Duration;
import java.util.Optional;

/**
 * A sidecar with the setting {@code state}. The worker keeps its store like that of a Java stage.
 */
public record StatefulSidecarProcessor(SidecarProcessor sidecar) implements StatefulStageProcessor {

  @Override
  public Result<Void> process(Batch batch, StateStore store)
      throws ProcessorUnavailableException, BatchRejectedException, InterruptedException {
    return sidecar.send(batch, store);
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
}
