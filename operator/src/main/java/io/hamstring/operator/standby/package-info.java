/**
 * Decides which workers of a stage are active and which are standbys. Start with {@code
 * RolePlanner}.
 */
package io.hamstring.operator.standby;
