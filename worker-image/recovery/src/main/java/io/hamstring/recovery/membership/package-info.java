/**
 * Manages the worker's group membership: rebalances, standby roles, shutdown and the execution of
 * recovery plans. Start with {@code RebalanceHandler}, and then {@code RecoveryRunner}.
 */
package io.hamstring.recovery.membership;
