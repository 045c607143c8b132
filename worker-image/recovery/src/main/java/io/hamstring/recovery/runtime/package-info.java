/**
 * The production implementations of the threads and process information that the processing loop
 * uses. The simulation replaces them. Start with {@code WorkerThreads}.
 */
package io.hamstring.recovery.runtime;
