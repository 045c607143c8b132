package io.hamstring.recovery.context;

import java.util.List;
import java.util.function.Supplier;

/**
 * What one of the threads for the producer, for requests and for restores is doing.
 *
 * @param thread its name
 * @param startedAt on the monotonic clock
 */
public record RunningTask(String thread, long startedAt, Supplier<List<StackTraceElement>> stack) {}
