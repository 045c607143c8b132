package io.hamstring.support;

import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.stage.StageProcessor;

/**
 * Provides built-in stages that are extended by the class in {@code className}, rather than
 * replaced by it.
 */
public interface ExtensibleStageProvider extends BuiltInStageProvider {

  /**
   * Creates the processor of a stage that has a {@code className}.
   *
   * @param instance an instance of that class
   * @throws InvalidSettingsException if the class or the stage's settings are invalid
   */
  StageProcessor<?> create(Stage stage, StageEnvironment environment, Object instance);
}
