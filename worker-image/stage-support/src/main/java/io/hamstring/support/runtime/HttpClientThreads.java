package io.hamstring.support.runtime;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The threads that wait for HTTP responses. {@link java.net.http.HttpClient#sendAsync} would
 * deliver each response in the common pool, whose threads a stage can block.
 */
public final class HttpClientThreads {

  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("http-request").factory());

  private HttpClientThreads() {}

  /** Starts a request at once. Cancelling the result interrupts it. */
  public static <T> Future<T> start(Callable<T> request) {
    return THREADS.submit(request);
  }
}
