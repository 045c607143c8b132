package io.hamstring.operator;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.AsyncBody.Consumer;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.ByteArrayOutputStream;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates clients of the API server. They recover from connections that are dead without being
 * closed, and respect the server's Retry-After.
 */
public final class KubernetesClientFactory {

  private static final Logger LOG = LoggerFactory.getLogger(KubernetesClientFactory.class);

  /** The client's request timeout of ten seconds includes this delay. */
  private static final int MAX_RETRY_AFTER_SECONDS = 8;

  private static final int TOO_MANY_REQUESTS = 429;

  private KubernetesClientFactory() {}

  /** Creates a client; the caller closes it. */
  public static KubernetesClient create(Config config) {
    return create(config, new Interceptor() {});
  }

  /** The same, and {@code observer} sees each of its requests. */
  static KubernetesClient create(Config config, Interceptor observer) {
    return createWith(config, http -> http.addOrReplaceInterceptor("observer", observer));
  }

  /** The same, with HTTP settings that override those of {@code config}. */
  public static KubernetesClient createWith(
      Config config, java.util.function.Consumer<HttpClient.Builder> httpSettings) {
    var adapted =
        new ConfigBuilder(config)
            // HTTP/2 sends all calls over one connection. If that connection is dead, all calls
            // time out until TCP gives up, after 15 minutes.
            .withHttp2Disable(true)
            // To renew a watch, the client closes its web socket with a handshake. On a dead
            // connection it waits two minutes for the answer.
            .withOnlyHttpWatches(true)
            .build();
    // The builder would replace an empty list with that of the environment.
    if (adapted.getNoProxy() != null) {
      adapted.setNoProxy(NoProxyList.forClient(adapted.getNoProxy()));
    }
    return new KubernetesClientBuilder()
        .withConfig(adapted)
        .withKubernetesSerialization(new ApiSerialization())
        .withHttpClientBuilderConsumer(
            http ->
                httpSettings.accept(http.addOrReplaceInterceptor("workarounds", new Workarounds())))
        .build();
  }

  /** Works around three faults of fabric8 7.9.0. */
  private static final class Workarounds implements Interceptor {

    private static boolean isWatch(HttpRequest request) {
      var query = request.uri().getQuery();
      return query != null && query.contains("watch=true");
    }

    /**
     * The client reads the header {@code Retry-After} of a busy API server, but then uses its own
     * delay, which starts at 100 ms. This adds the requested delay without blocking a thread.
     */
    @Override
    public CompletableFuture<Boolean> afterFailure(
        HttpRequest.Builder request, HttpResponse<?> response, RequestTags tags) {
      var seconds = response.header("Retry-After");
      var isBusy =
          response.code() == TOO_MANY_REQUESTS
              || response.code() == HttpURLConnection.HTTP_UNAVAILABLE;
      // False: the client itself repeats the request.
      if (!isBusy || seconds == null || !seconds.matches("[0-9]{1,6}")) {
        return CompletableFuture.completedFuture(false);
      }
      var delay = Math.min(MAX_RETRY_AFTER_SECONDS, Integer.parseInt(seconds));
      return CompletableFuture.supplyAsync(
          () -> false, CompletableFuture.delayedExecutor(delay, TimeUnit.SECONDS));
    }

    /**
     * The client reports a watch as open after its first byte, which a quiet one sends after a
     * minute. An empty part of the body is enough.
     */
    @Override
    public void after(
        HttpRequest request, HttpResponse<?> response, Consumer<List<ByteBuffer>> consumer) {
      if (!isWatch(request)) {
        return;
      }
      if (!response.isSuccessful()) {
        // The client logs the status, but not what it asked for.
        LOG.warn(
            "the API server rejected the watch request {} with status {}; retrying (on"
                + " status 403, grant the operator's service account get, list and watch on the"
                + " resource)",
            request.uri().getPath(),
            response.code());
      } else if (response.body() instanceof AsyncBody body) {
        try {
          consumer.consume(List.of(), body);
        } catch (Exception e) {
          throw new IllegalStateException("the client cannot read a watch", e);
        }
      }
    }

    /**
     * The client counts bytes as characters, so it cannot read the event that follows one with an
     * umlaut. It gets whole events in ASCII instead.
     */
    @Override
    public Consumer<List<ByteBuffer>> consumer(
        Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
      if (!isWatch(request)) {
        return consumer;
      }
      var line = new ByteArrayOutputStream();
      return (parts, body) -> {
        var events = new ArrayList<ByteBuffer>();
        for (var part : parts) {
          var bytes = new byte[part.remaining()];
          part.get(bytes);
          int start = 0;
          for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == '\n') {
              line.write(bytes, start, i + 1 - start);
              events.add(ByteBuffer.wrap(inAscii(line.toByteArray())));
              line.reset();
              start = i + 1;
            }
          }
          line.write(bytes, start, bytes.length - start);
        }
        consumer.consume(events, body);
      };
    }

    /** Most events are in ASCII, and a busy cluster sends many. */
    private static byte[] inAscii(byte[] event) {
      var text = new String(event, StandardCharsets.UTF_8);
      return text.length() == event.length
          ? event
          : text.chars()
              .mapToObj(c -> c < 128 ? Character.toString(c) : "\\u%04x".formatted(c))
              .collect(Collectors.joining())
              .getBytes(StandardCharsets.US_ASCII);
    }
  }
}
