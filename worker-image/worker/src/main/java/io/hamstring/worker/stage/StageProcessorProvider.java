package io.hamstring.worker.stage;

import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.processing.StageProcessor;

/**
 * Creates a custom processor. A stage names the provider's class, or its name if it is registered
 * for {@link java.util.ServiceLoader}.
 *
 * @deprecated Use {@code io.hamstring.stage.StageProcessor.init}.
 */
@Deprecated
public interface StageProcessorProvider {

  String name();

  StageProcessor<?> processor(WorkerSettings settings);
}
