package io.hamstring.support;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.stage.StageProcessor;
import java.util.ServiceLoader;
import java.util.Set;

/**
 * Creates the processors of some stage types. A module of built-in stages registers its provider
 * for {@link ServiceLoader}.
 */
public interface BuiltInStageProvider {

  /**
   * Finds the provider of a stage type.
   *
   * @throws InvalidSettingsException if there is none on the class path
   */
  static BuiltInStageProvider of(StageType type, ClassLoader classLoader) {
    for (var provider : ServiceLoader.load(BuiltInStageProvider.class, classLoader)) {
      if (provider.types().contains(type)) {
        return provider;
      }
    }
    throw new InvalidSettingsException(
        type == StageType.CUSTOM
            ? "className or config.sidecar: one is required for a custom stage"
            : "type: this worker has no built-in "
                + type.id()
                + " stage; use the standard worker image, or set className or config.sidecar");
  }

  /** The stage types that this provider supports. */
  Set<StageType> types();

  /**
   * Creates the processor of a stage that has one of the {@link #types()}.
   *
   * @throws InvalidSettingsException with every problem of the stage's settings
   */
  StageProcessor<?> create(Stage stage, StageEnvironment environment);

  /**
   * Checks the settings of a stage as {@link #create} does. The operator calls this method, so it
   * must not load a model or open a file or connection.
   *
   * @throws InvalidSettingsException with every problem of the stage's settings
   */
  default void check(Stage stage) {}

  /** Whether this provider's processors write rows to the monitoring topics. */
  default boolean writesMonitoringRows() {
    return false;
  }
}
