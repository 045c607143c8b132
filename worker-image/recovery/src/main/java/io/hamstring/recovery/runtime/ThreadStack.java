package io.hamstring.recovery.runtime;

import java.util.List;
import java.util.function.Supplier;

/** Supplies a thread's stack trace to other threads. Returns an empty list to the thread itself. */
public record ThreadStack(Thread thread) implements Supplier<List<StackTraceElement>> {

  @Override
  public List<StackTraceElement> get() {
    return thread == Thread.currentThread() ? List.of() : List.of(thread.getStackTrace());
  }
}
