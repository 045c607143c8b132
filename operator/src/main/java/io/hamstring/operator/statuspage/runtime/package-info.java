/**
 * Builds the status page from the operator's in-memory state and serves it on a loopback address.
 * Start with {@code StatusPageServer}.
 */
package io.hamstring.operator.statuspage.runtime;
