package io.hamstring.operator.spec;

import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.support.BuiltInStageProvider;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Checks the {@code config} of built-in stages with the code that reads it in the worker, so that
 * there is one list of settings.
 */
final class BuiltInStageSettings {

  private static final List<BuiltInStageProvider> PROVIDERS =
      ServiceLoader.load(BuiltInStageProvider.class, BuiltInStageSettings.class.getClassLoader())
          .stream()
          .map(ServiceLoader.Provider::get)
          .toList();

  private BuiltInStageSettings() {}

  /** The same resolution, or the problems of its stages' settings. */
  static SpecResolution check(SpecResolution resolution) {
    var problems =
        resolution.pipeline().stream()
            .flatMap(pipeline -> pipeline.stages().stream())
            .filter(BuiltInStageSettings::runsBuiltInCode)
            .flatMap(
                stage ->
                    problemsOf(stage).stream()
                        .filter(problem -> problem.startsWith("config"))
                        .map(problem -> "stage " + stage.name() + ", " + problem))
            .toList();
    return problems.isEmpty()
        ? resolution
        : SpecResolution.invalid(problems, resolution.warnings());
  }

  /**
   * An image of the user's may be of another release, with other settings. Its trial checks them.
   */
  private static boolean runsBuiltInCode(PipelineStage stage) {
    var settings = stage.settings().stage();
    return settings.className() == null
        && !settings.config().containsKey("sidecar")
        && stage.template().worker().getImage() == null;
  }

  private static List<String> problemsOf(PipelineStage stage) {
    try {
      PROVIDERS.stream()
          .filter(provider -> provider.types().contains(stage.type()))
          .forEach(provider -> provider.check(stage.settings().stage()));
      return List.of();
    } catch (InvalidSettingsException invalid) {
      return invalid.problems();
    }
  }
}
