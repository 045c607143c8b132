/**
 * Validates pipeline files without a cluster, and reports each problem with its file and line.
 * Start with {@code PipelineChecker}.
 */
package io.hamstring.cli.validation;
