/**
 * Reads the progress, output and state of a local run from Kafka, the API server and the workers.
 * Start with {@code BrokerMonitor}.
 */
package io.hamstring.cli.watch;
