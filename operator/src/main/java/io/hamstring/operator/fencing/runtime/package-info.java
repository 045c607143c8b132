/**
 * Monitors worker liveness, fences dead workers and removes them from their consumer groups. Start
 * with {@code FencingController}.
 */
package io.hamstring.operator.fencing.runtime;
