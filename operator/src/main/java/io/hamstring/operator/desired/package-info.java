/**
 * Builds the desired Kubernetes resources of a pipeline deterministically, without calling the API
 * server. Start with {@code DesiredResources}.
 */
package io.hamstring.operator.desired;
