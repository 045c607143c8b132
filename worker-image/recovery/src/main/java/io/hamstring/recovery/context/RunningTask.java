package io.hamstring.recovery.context;

import java.util.List;
import java.util.function.Supplier;

/**
 * A task running on the producer, request or restore thread.
 *
 * @param thread the thread's name
 * @param startedAt the start time on the monotonic clock
 */
public record RunningTask(String thread, long startedAt, Supplier<List<StackTraceElement>> stack) {}
