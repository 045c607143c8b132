/** Runs the autoscaler against a pipeline's current workers. Start with {@code PipelineScaler}. */
package io.hamstring.operator.autoscaler.runtime;
