package io.hamstring.worker.stage;

import io.hamstring.contract.settings.InvalidSettings;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.processing.StageProcessorAdapter;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/** Finds custom stages that are written against {@code io.hamstring.recovery.processing}. */
@SuppressWarnings("deprecation")
final class DeprecatedProcessors {

  private DeprecatedProcessors() {}

  /** The registered provider with this name, if there is one. */
  static Optional<Object> provider(String name, ClassLoader classLoader) {
    try {
      for (var provider : ServiceLoader.load(StageProcessorProvider.class, classLoader)) {
        if (name.equals(provider.name())) {
          return Optional.of(provider);
        }
      }
      return Optional.empty();
    } catch (ServiceConfigurationError broken) {
      throw new InvalidSettingsException(
          "className: a provider on the class path cannot be used: " + broken.getMessage());
    }
  }

  /**
   * Turns a deprecated processor or provider into a processor. Returns other objects as they are.
   */
  static Object adapt(Object instance, WorkerSettings settings) {
    try {
      var created =
          instance instanceof StageProcessorProvider provider
              ? provider.processor(settings)
              : instance;
      return created instanceof io.hamstring.recovery.processing.StageProcessor<?> processor
          ? new StageProcessorAdapter<>(processor)
          : created;
    } catch (InvalidSettings invalid) {
      throw new InvalidSettingsException(invalid.problems());
    }
  }
}
