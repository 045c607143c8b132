/**
 * Services shared by all parts of the processing loop: clocks, threads, metrics and the recovery
 * state. Start with {@code LoopContext}.
 */
package io.hamstring.recovery.context;
