package io.hamstring.operator.stage.runtime;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.hamstring.operator.telemetry.LiveStage;
import java.util.Optional;

/**
 * The pod template of a stage's proven version, and what it needs to run again.
 *
 * @param renewal the same template as a new version with the current Secret values
 */
record ProvenTemplate(
    PodTemplateSpec template, Optional<PodTemplateSpec> renewal, LiveStage.Fallback fallback) {}
