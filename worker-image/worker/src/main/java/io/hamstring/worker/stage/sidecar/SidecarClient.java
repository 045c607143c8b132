package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.contract.settings.SidecarSettings;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.support.HttpClients;
import io.hamstring.worker.stage.sidecar.SidecarProcessor.BatchRejectedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;

/**
 * The HTTP client for the sidecar container in the same pod. Processing a batch twice is safe.
 * Thread-safe.
 */
final class SidecarClient {

  /** Short enough for the kubelet's readiness probe. */
  private static final Duration READY_TIMEOUT = Duration.ofSeconds(1);

  private static final int EXCERPT = 300;

  private final SidecarSettings settings;
  private final HttpClient http;
  private final URI process;
  private final URI ready;

  SidecarClient(SidecarSettings settings) {
    this.settings = settings;
    var base = "http://127.0.0.1:" + settings.port();
    this.process = URI.create(base + "/process");
    this.ready = URI.create(base + "/ready");
    // No task of this client blocks, so none needs to be handed to another thread.
    this.http =
        HttpClients.newBuilder().proxy(HttpClient.Builder.NO_PROXY).executor(Runnable::run).build();
  }

  /**
   * @throws BatchRejectedException if the sidecar says that the records are invalid
   * @throws ProcessorUnavailableException if the sidecar cannot process any records now
   */
  byte[] process(HttpRequest.BodyPublisher body)
      throws ProcessorUnavailableException,
          BatchRejectedException,
          InvalidResponseException,
          InterruptedException {
    var request =
        HttpRequest.newBuilder(process).header("Content-Type", "application/json").POST(body);
    var answer = send(request, settings.timeout());
    var text = answer.body();
    return switch (answer.statusCode()) {
      case 200 ->
          text.orElseThrow(
              () ->
                  new InvalidResponseException(
                      "longer than maxAnswerBytes, " + settings.maxAnswerBytes()));
      case 400, 413, 422 ->
          throw new BatchRejectedException(
              "the sidecar rejected the batch: " + answer.statusCode() + excerpt(text));
      case 500 -> {
        // Web frameworks answer an uncaught exception with this status, whatever caused it.
        var what = "returned status 500" + excerpt(text);
        if (whyUnready().isPresent()) {
          throw unavailable(what, null);
        }
        throw new InvalidResponseException("it " + what);
      }
      default -> throw unavailable("returned status " + answer.statusCode() + excerpt(text), null);
    };
  }

  /** Why the sidecar is not ready; empty if it is ready. Returns within one second. */
  Optional<String> whyUnready() {
    try {
      int status = send(HttpRequest.newBuilder(ready), READY_TIMEOUT).statusCode();
      return status / 100 == 2
          ? Optional.empty()
          : Optional.of("the sidecar returned status " + status + " for GET " + ready);
    } catch (ProcessorUnavailableException e) {
      return Optional.of(e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted while checking the sidecar");
    }
  }

  /** Repeats the request once if the sidecar closed the connection, which may have been idle. */
  private HttpResponse<Optional<byte[]>> send(HttpRequest.Builder builder, Duration timeout)
      throws ProcessorUnavailableException, InterruptedException {
    var request = builder.timeout(timeout).build();
    for (boolean mayRepeat = true; ; mayRepeat = false) {
      long deadline = System.nanoTime() + timeout.toNanos();
      try {
        // Unlike send, sendAsync starts a thread for each call on a machine with one or two cores.
        return http.send(request, head -> new LimitedBody(settings.maxAnswerBytes(), deadline));
      } catch (ConnectException e) {
        throw unavailable("cannot be reached", e);
      } catch (IOException e) {
        if (e instanceof HttpTimeoutException || System.nanoTime() - deadline >= 0) {
          throw unavailable("did not respond within " + timeout.toMillis() + " ms", null);
        }
        if (!mayRepeat) {
          throw unavailable("closed the connection without a response", e);
        }
      }
    }
  }

  private ProcessorUnavailableException unavailable(String what, Throwable cause) {
    return new ProcessorUnavailableException(
        "the sidecar on port "
            + settings.port()
            + " "
            + what
            + (cause == null || cause.getMessage() == null ? "" : ": " + cause.getMessage()),
        cause);
  }

  private static String excerpt(Optional<byte[]> body) {
    var text = body.map(bytes -> new String(bytes, UTF_8).strip()).orElse("");
    return text.isEmpty() ? "" : ": " + text.substring(0, Math.min(EXCERPT, text.length()));
  }
}
