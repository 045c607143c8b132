package io.hamstring.cli.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.operator.KubernetesClientFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ApiRetriesTest {

  private static final String PIPELINE =
      """
      {"apiVersion": "hamstring.io/v1alpha1", "kind": "HamstringPipeline", "metadata": {"name": "shop"},
       "status": {"summary": {"workers": "6/7"}}}
      """;

  private final Set<String> requestedPaths = ConcurrentHashMap.newKeySet();

  @Test
  void theRunsReadsSurviveARequestWithoutAResponse() throws IOException {
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::respond);
    server.start();
    var config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
            .withRequestTimeout(300)
            .withRequestRetryBackoffLimit(0)
            .build();
    try (var client = KubernetesClientFactory.create(config)) {
      var monitor = new PipelineMonitor(client, "default", "shop", List.of());

      assertThat(monitor.workers()).isEqualTo("6/7");
      assertThat(monitor.settings().stages()).isEmpty();
      assertThat(new WorkerWaits(client, "default").containers()).isEmpty();
    } finally {
      server.stop(0);
    }
  }

  @Test
  void retriesEndAtTheLimit() {
    assertIsNotRetried(new KubernetesClientException(null, new TimeoutException()), Duration.ZERO);
  }

  @Test
  void aRefusalIsNotRetried() {
    assertIsNotRetried(new KubernetesClientException("invalid", 422, null), Duration.ofMinutes(1));
  }

  private static void assertIsNotRetried(KubernetesClientException failure, Duration limit) {
    var attempts = new AtomicInteger();

    assertThatThrownBy(
            () ->
                ApiRetries.call(
                    () -> {
                      attempts.incrementAndGet();
                      throw failure;
                    },
                    limit))
        .isSameAs(failure);
    assertThat(attempts).hasValue(1);
  }

  /** Never responds to the first request for a path. */
  private void respond(HttpExchange exchange) throws IOException {
    var path = exchange.getRequestURI().getPath();
    if (!requestedPaths.add(path)) {
      try (exchange) {
        var body = (path.endsWith("/shop") ? PIPELINE : "{\"items\": []}").getBytes(UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
      }
    }
  }
}
