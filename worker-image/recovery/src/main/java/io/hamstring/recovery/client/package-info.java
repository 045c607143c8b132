/**
 * The interfaces through which the recovery core uses Kafka, implemented by the {@code kafka}
 * module and by the simulation. Start with {@code ClientFactory}.
 */
package io.hamstring.recovery.client;
