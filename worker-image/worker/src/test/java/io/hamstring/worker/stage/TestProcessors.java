package io.hamstring.worker.stage;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.TestStageSettings;
import java.nio.file.Path;
import java.util.Map;

/** Creates processors as the worker does. */
public final class TestProcessors {

  private TestProcessors() {}

  /** The worker's factory, with a fixed clock. */
  public static StageProcessorFactory factory() {
    return new StageProcessorFactory(
        TestProcessors.class.getClassLoader(), TestStageSettings.CLOCK, Path.of(""));
  }

  /** The processor of a stage without a class of its own. */
  @SuppressWarnings("unchecked")
  public static StageProcessor<Object> processor(
      StageType type, Map<String, Object> config, Output... outputs) {
    return (StageProcessor<Object>)
        factory().create(TestStageSettings.of(type, null, config, outputs));
  }
}
