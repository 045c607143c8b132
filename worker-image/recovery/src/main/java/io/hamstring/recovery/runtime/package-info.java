/**
 * The real threads and process facts that the processing loop runs on outside the simulation. Start
 * with {@code WorkerThreads}.
 */
package io.hamstring.recovery.runtime;
