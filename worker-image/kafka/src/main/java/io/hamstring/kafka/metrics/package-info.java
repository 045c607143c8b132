/** Publishes a processing loop's measurements as meters and log lines. */
package io.hamstring.kafka.metrics;
