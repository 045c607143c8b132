/**
 * Polls Kafka and the workers, and records the results as telemetry. Start with {@code
 * TelemetryPoller}, and then {@code ClusterPoll} for the requests of a single poll.
 */
package io.hamstring.operator.polling;
