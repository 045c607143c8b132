/**
 * Publishes each pipeline's state as its status, Events and metrics, without changing any workload.
 * Start with {@code StateEvaluator}, and then {@code StatusUpdater}.
 */
package io.hamstring.operator.status;
