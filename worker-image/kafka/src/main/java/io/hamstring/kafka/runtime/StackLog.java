package io.hamstring.kafka.runtime;

import io.hamstring.recovery.context.WorkerEvent;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/**
 * Logs the stack traces of long calls on a separate thread, because the long call may be blocking
 * the log output. While one entry is being written, only the most recent further entry is queued.
 */
public final class StackLog {

  private final Logger log;
  private final Executor writer =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(1),
          StackLog::newThread,
          new ThreadPoolExecutor.DiscardOldestPolicy());

  public StackLog(Logger log) {
    this.log = log;
  }

  /** Queues the stack trace without blocking. */
  public void add(WorkerEvent.CallIsLong call) {
    var frames =
        call.stack().stream().map(frame -> "\n\tat " + frame).collect(Collectors.joining());
    writer.execute(() -> log.warn("{}{}", call.description(), frames));
  }

  private static Thread newThread(Runnable task) {
    return Thread.ofPlatform().daemon().name("hamstring-stack-log").unstarted(task);
  }
}
