/**
 * Decides which consumer group members belong to dead, frozen or disconnected workers. Start with
 * {@code GhostMemberDetector}, and then {@code FrozenWorkerDetector}.
 */
package io.hamstring.operator.fencing;
