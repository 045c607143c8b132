/**
 * The program of {@code .ci/nodes-test}, which runs a pipeline under random faults of a cluster.
 */
package io.hamstring.e2e.nodes;
