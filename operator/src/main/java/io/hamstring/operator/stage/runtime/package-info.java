/**
 * Collects the stage planner's inputs from the operator's caches and applies the resulting plans.
 * Start with {@code PipelinePlanner}, and then {@code PipelineApplier}.
 */
package io.hamstring.operator.stage.runtime;
