/**
 * Wires the operator's features together. Start with {@code HamstringPipelineReconciler}, which
 * applies a spec, and then {@code PipelineSupervisor}, which monitors the applied pipeline.
 */
package io.hamstring.operator.controller;
