/** Builds the properties of the Kafka clients, including their credentials and timeouts. */
package io.hamstring.kafka.config;
