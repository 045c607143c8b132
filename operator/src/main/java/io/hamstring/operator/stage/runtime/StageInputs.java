package io.hamstring.operator.stage.runtime;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.stage.StageRequest.Source;
import java.util.Optional;

/**
 * The inputs of a stage's plan that only a reconciliation can change.
 *
 * @param predecessor the former name of a renamed stage
 * @param proven what a rollback would return to; empty outside a trial
 */
record StageInputs(
    Pipeline pipeline,
    PipelineStage stage,
    String version,
    PipelineAnnotations annotations,
    Source source,
    Optional<String> predecessor,
    Optional<ProvenTemplate> proven) {

  StageInputs with(Optional<ProvenTemplate> found) {
    return new StageInputs(pipeline, stage, version, annotations, source, predecessor, found);
  }
}
