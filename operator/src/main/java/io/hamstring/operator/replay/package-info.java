/**
 * Plans and executes the requests in {@code spec.replays}. Start with {@code ReplayStep}, which
 * advances a request by one idempotent step.
 */
package io.hamstring.operator.replay;
