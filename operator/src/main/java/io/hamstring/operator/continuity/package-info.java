/**
 * Decides whether a spec can be applied without repeating results or dropping state. The rules are
 * pure functions of the running stages, the wanted spec and facts from Kafka. Start with {@code
 * Continuity}.
 */
package io.hamstring.operator.continuity;
