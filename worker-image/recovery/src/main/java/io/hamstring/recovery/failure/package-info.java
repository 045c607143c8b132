/**
 * Decides whether a failed record is retried, dead-lettered or skipped, or blocks its partition.
 * Start with {@code FailurePolicy}, which applies to every kind of stage.
 */
package io.hamstring.recovery.failure;
