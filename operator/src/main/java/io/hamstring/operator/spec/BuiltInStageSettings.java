package io.hamstring.operator.spec;

import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.SettingProblem;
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

  /**
   * Returns the resolution with any sidecar warnings added, or an invalid resolution if a stage's
   * settings have problems.
   */
  static SpecResolution check(SpecResolution resolution) {
    var problems =
        resolution.pipeline().stream()
            .flatMap(pipeline -> pipeline.stages().stream())
            .filter(BuiltInStageSettings::runsBuiltInCode)
            .flatMap(
                stage ->
                    problemsOf(stage).stream()
                        .filter(problem -> problem.isIn("config"))
                        .map(problem -> inStage(stage, problem, "")))
            .toList();
    var warnings = new ArrayList<>(resolution.specWarnings());
    resolution.pipeline().stream()
        .flatMap(pipeline -> pipeline.stages().stream())
        .forEach(stage -> warnings.addAll(sidecarWarnings(stage)));
    return problems.isEmpty()
        ? new SpecResolution(
            resolution.pipeline(),
            resolution.specProblems(),
            warnings,
            resolution.lacksOnlySecrets())
        : SpecResolution.invalid(problems, warnings);
  }

  /**
   * Validates the stage's sidecar settings. An invalid setting is only a warning, because the stage
   * may work anyway: its previous workers can still be running, or its image can be of another
   * release.
   */
  private static List<SpecProblem> sidecarWarnings(PipelineStage stage) {
    var settings = stage.settings().stage();
    try {
      if (settings.className() == null && settings.config().containsKey(SidecarSettings.KEY)) {
        SidecarSettings.of(settings.config());
      }
      return List.of();
    } catch (InvalidSettingsException invalid) {
      return invalid.settingProblems().stream()
          .map(
              problem ->
                  inStage(
                      stage, problem, "workers of this release cannot start until this is fixed"))
          .toList();
    }
  }

  /**
   * Whether the stage runs built-in code in the operator's default worker image. A custom image may
   * be based on another release with different settings, so those settings are left to the canary
   * trial.
   */
  private static boolean runsBuiltInCode(PipelineStage stage) {
    var settings = stage.settings().stage();
    return settings.className() == null
        && !settings.config().containsKey(SidecarSettings.KEY)
        && stage.template().worker().getImage() == null;
  }

  private static SpecProblem inStage(PipelineStage stage, SettingProblem problem, String remedy) {
    return new SpecProblem(
        new SpecField(stage.name(), problem.path()), problem.description(), remedy);
  }

  private static List<SettingProblem> problemsOf(PipelineStage stage) {
    try {
      PROVIDERS.stream()
          .filter(provider -> provider.types().contains(stage.type()))
          .forEach(provider -> provider.check(stage.settings().stage()));
      return List.of();
    } catch (InvalidSettingsException invalid) {
      return invalid.settingProblems();
    }
  }
}
