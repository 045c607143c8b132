/**
 * Tracks each assigned partition's queue, running calls, committed offset and lifecycle phase.
 * Start with {@code PartitionState}, which owns all of them.
 */
package io.hamstring.recovery.partition;
