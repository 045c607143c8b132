package io.hamstring.support;

import io.hamstring.support.runtime.HttpClientThreads;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends requests that can be repeated safely. */
public final class HttpSender {

  private HttpSender() {}

  /**
   * Sends a request, and repeats it once if the server closed the connection, because it may have
   * been idle. After a timeout it closes the connection, so that a late response cannot be taken
   * for the response to a later request.
   *
   * @param timeout for the whole response; the timeout of {@link HttpRequest} ignores the body
   * @throws HttpTimeoutException if the response is late
   */
  public static <T> HttpResponse<T> send(
      HttpClient http,
      HttpRequest request,
      HttpResponse.BodyHandler<T> bodyHandler,
      Duration timeout)
      throws IOException, InterruptedException {
    try {
      return sendOnce(http, request, bodyHandler, timeout);
    } catch (ConnectException | HttpTimeoutException unreachable) {
      throw unreachable;
    } catch (IOException closed) {
      return sendOnce(http, request, bodyHandler, timeout);
    }
  }

  private static <T> HttpResponse<T> sendOnce(
      HttpClient http,
      HttpRequest request,
      HttpResponse.BodyHandler<T> bodyHandler,
      Duration timeout)
      throws IOException, InterruptedException {
    var response = HttpClientThreads.start(() -> http.send(request, bodyHandler));
    try {
      return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException late) {
      throw new HttpTimeoutException("did not respond within " + timeout.toMillis() + " ms");
    } catch (ExecutionException failed) {
      var cause = failed.getCause();
      throw cause instanceof IOException e ? e : new IOException(cause);
    } finally {
      response.cancel(true);
    }
  }
}
