/** Reads the topics of lookup tables, and the offsets of the stages that feed them. */
package io.hamstring.kafka.tables;
