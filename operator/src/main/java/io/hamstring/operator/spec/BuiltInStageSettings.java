package io.hamstring.operator.spec;

import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.SidecarSettings;
import io.hamstring.support.BuiltInStageProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/**
 * Checks the {@code config} of built-in stages and sidecars with the code that reads it in the
 * worker, so that there is one list of settings.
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
    var warnings = new ArrayList<>(resolution.warnings());
    resolution.pipeline().stream()
        .flatMap(pipeline -> pipeline.stages().stream())
        .forEach(stage -> warnings.addAll(sidecarWarnings(stage)));
    return problems.isEmpty()
        ? new SpecResolution(
            resolution.pipeline(), resolution.problems(), warnings, resolution.lacksOnlySecrets())
        : SpecResolution.invalid(problems, warnings);
  }

  /**
   * These are only warnings, because such a pipeline can be running: with its previous workers, or
   * with an image of another release.
   */
  private static List<String> sidecarWarnings(PipelineStage stage) {
    var settings = stage.settings().stage();
    try {
      if (settings.className() == null && settings.config().containsKey(SidecarSettings.KEY)) {
        SidecarSettings.of(settings.config());
      }
      return List.of();
    } catch (InvalidSettingsException invalid) {
      return invalid.problems().stream()
          .map(
              problem ->
                  "stage %s, %s; a worker of this release does not start with it"
                      .formatted(stage.name(), problem))
          .toList();
    }
  }

  /**
   * An image of the user's may be of another release, with other settings. Its trial checks them.
   */
  private static boolean runsBuiltInCode(PipelineStage stage) {
    var settings = stage.settings().stage();
    return settings.className() == null
        && !settings.config().containsKey(SidecarSettings.KEY)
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
