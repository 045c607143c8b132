package io.hamstring.operator.runtime;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The threads of an HTTP server of the JDK, which occupies one from the first byte of a request. If
 * all are in use, a new request ends the oldest one, so unfinished requests cannot block the
 * server.
 */
public final class RequestThreads implements Executor, AutoCloseable {

  private static final int MAX_REQUESTS = 64;

  private final ExecutorService threads;

  // The oldest first.
  private final Set<Thread> busy = new LinkedHashSet<>();

  /** Starts threads with this name when they are needed. */
  public RequestThreads(String name) {
    threads = Executors.newCachedThreadPool(new DaemonThreads(name));
  }

  @Override
  public void execute(Runnable request) {
    threads.execute(
        () -> {
          begin();
          try {
            request.run();
          } finally {
            end();
          }
        });
  }

  private synchronized void begin() {
    if (busy.size() >= MAX_REQUESTS) {
      var oldest = busy.iterator().next();
      busy.remove(oldest);
      // This closes the connection on which the thread waits.
      oldest.interrupt();
    }
    busy.add(Thread.currentThread());
  }

  private synchronized void end() {
    busy.remove(Thread.currentThread());
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
