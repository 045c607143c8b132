package io.hamstring.recovery.runtime;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.StageProcessor;

/** Keeps a worker out of its group while its stage cannot process records. */
public final class ProcessorPreparation {

  private ProcessorPreparation() {}

  /**
   * Calls {@link StageProcessor#prepare}.
   *
   * @throws KafkaCallException if the stage is not ready
   */
  public static void prepare(StageProcessor<?> processor) {
    try {
      processor.prepare();
    } catch (ProcessorUnavailableException unavailable) {
      throw new KafkaCallException(
          FailureKind.PROCESSOR_UNAVAILABLE, unavailable.getMessage(), unavailable);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new KafkaCallException(FailureKind.PROCESSOR_UNAVAILABLE, "interrupted", interrupted);
    }
  }
}
