/**
 * Sends role assignments to workers after each poll, pod start and worker failure. Start with
 * {@code StandbyController}.
 */
package io.hamstring.operator.standby.runtime;
