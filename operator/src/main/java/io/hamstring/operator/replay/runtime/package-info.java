/**
 * Connects replay requests to Kafka consumer groups, pods and worker reports. Start with {@code
 * ClusterEnvironment}.
 */
package io.hamstring.operator.replay.runtime;
