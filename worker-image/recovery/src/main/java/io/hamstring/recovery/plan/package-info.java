/**
 * Recovery as a pure function from the current state and an event to the next steps. Start with
 * {@code RecoveryCore}, and then {@code RecoveryStep} for the plan of each kind of failure.
 */
package io.hamstring.recovery.plan;
