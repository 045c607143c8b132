package io.hamstring.operator.stage.runtime;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.hamstring.operator.telemetry.LiveStage;

/** The pod template of a stage's proven version, and what it needs to run again. */
record ProvenTemplate(PodTemplateSpec template, LiveStage.Fallback fallback) {}
