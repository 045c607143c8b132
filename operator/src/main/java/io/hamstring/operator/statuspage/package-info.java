/**
 * The data shown on the status page, which excludes settings, Secrets and records. Start with
 * {@code PipelineView}.
 */
package io.hamstring.operator.statuspage;
