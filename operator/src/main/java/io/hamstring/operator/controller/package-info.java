/**
 * Wires the operator's features together. Start with {@code HamstringPipelineReconciler}, which
 * applies a spec, and then {@code PipelineSupervisor}, which serializes a pipeline's steps.
 */
package io.hamstring.operator.controller;
