/**
 * Runs a pipeline locally, with its own broker, API server, operator and kubelet. Start with {@code
 * LocalRunMain}, and then {@code PipelineRun}.
 */
package io.hamstring.cli.runtime;
