/**
 * Computes each stage's worker count from its lag and throughput, including scaling to zero. Start
 * with {@code Autoscaler}.
 */
package io.hamstring.operator.autoscaler;
