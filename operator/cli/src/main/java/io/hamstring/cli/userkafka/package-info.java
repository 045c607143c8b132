/** A local run on a Kafka cluster that the user has started, and that others may use too. */
package io.hamstring.cli.userkafka;
