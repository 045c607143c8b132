/**
 * The operator's gateway to Kubernetes: informer caches, pod state and server-side apply. Start
 * with {@code ResourceApplier} for writes, and {@code PipelineObjects} for reads.
 */
package io.hamstring.operator.resources;
