/** Converts the types and exceptions of kafka-clients to those of the recovery core. */
package io.hamstring.kafka.common;
