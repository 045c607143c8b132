/**
 * Tests with traffic on a real Kubernetes, with the built images. Each class gets a cluster of its
 * own from {@link io.hamstring.e2e.cluster.TestCluster}, and its cases run side by side. Cases with
 * the same {@code ResourceLock} take turns, because two cores cannot start all their workers.
 */
package io.hamstring.e2e.cluster;
