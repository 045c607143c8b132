package io.hamstring.operator.status;

import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.telemetry.StageObservation;
import java.lang.module.ModuleDescriptor.Version;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Warns about a stage whose custom image is based on an older worker release, because an operator
 * upgrade does not replace that image.
 */
record OlderWorkers(String operatorRelease) {

  /** The release that is assumed for a worker that does not report one. */
  private static final String UNREPORTED = "0.1.0-SNAPSHOT";

  private static final Pattern RELEASE =
      Pattern.compile("\\d{1,4}(\\.\\d{1,4}){2}(-\\w[\\w.]{0,20})?");

  Optional<String> warningAbout(PipelineStage stage, StageObservation observation) {
    if (stage.template().worker().getImage() == null) {
      return Optional.empty();
    }
    // During a rollout, the workers can report different releases. Assume that the newest one comes
    // from the image in the spec.
    return observation
        .reports()
        .map(report -> Optional.ofNullable(report.diagnostics().release()).orElse(UNREPORTED))
        .filter(RELEASE.asMatchPredicate())
        .map(Version::parse)
        .max(Version::compareTo)
        .filter(release -> release.compareTo(Version.parse(operatorRelease)) < 0)
        .map(
            release ->
                ("the stage's image contains worker %s, which lacks the fixes and features of"
                        + " %s; rebuild it on hamstring-worker:%2$s, and change template.image")
                    .formatted(release, operatorRelease));
  }
}
