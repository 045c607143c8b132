package io.hamstring.recovery.runtime;

import java.util.List;
import java.util.function.Supplier;

/** Shows other threads where a thread is. It shows the thread itself nothing. */
public record ThreadStack(Thread thread) implements Supplier<List<StackTraceElement>> {

  @Override
  public List<StackTraceElement> get() {
    return thread == Thread.currentThread() ? List.of() : List.of(thread.getStackTrace());
  }
}
