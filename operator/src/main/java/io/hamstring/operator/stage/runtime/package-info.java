/**
 * Collects the stage planner's inputs from a step's snapshot and applies the resulting plans. Start
 * with {@code PipelinePlanner}, and then {@code PipelineApplier}.
 */
package io.hamstring.operator.stage.runtime;
