package io.hamstring.support.runtime;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The executor for the JDK's HTTP server, which occupies a thread from the first byte of a request.
 * If all threads are in use, a new request aborts the oldest one, so incomplete requests cannot
 * block the server.
 */
public final class RequestThreads implements Executor, AutoCloseable {

  private static final int MAX_REQUESTS = 64;

  private final int maxRequests;
  private final ExecutorService threads;

  // The threads that are handling a request, the oldest request first.
  private final Set<Thread> busy = new LinkedHashSet<>();

  /** Creates the executor, which starts threads with this name on demand. */
  public RequestThreads(String name) {
    this(name, MAX_REQUESTS);
  }

  /** The same with another limit for concurrent requests. */
  public RequestThreads(String name, int maxRequests) {
    this.maxRequests = maxRequests;
    threads = Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name(name).factory());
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
    if (busy.size() >= maxRequests) {
      var oldest = busy.iterator().next();
      busy.remove(oldest);
      // The interrupt closes the connection on which the thread is blocked.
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
