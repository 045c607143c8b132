/**
 * Plans and executes the requests in {@code spec.replays}, and rejects group or cluster changes
 * that would lose a stage's position. Start with {@code ReplayStep}, which advances a request by
 * one idempotent step.
 */
package io.hamstring.operator.replay;
