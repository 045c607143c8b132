/**
 * Validation that depends on the cluster, such as referenced Secrets and name conflicts between
 * pipelines. Start with {@code PipelineResolver}, and then {@code ConflictDetector}.
 */
package io.hamstring.operator.validation;
