package io.hamstring.cli.kubelet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeletStartTest {

  private static final byte[] EMPTY_LIST =
      "{\"metadata\": {\"resourceVersion\": \"1\"}, \"items\": []}".getBytes(UTF_8);

  private final Set<String> listed = ConcurrentHashMap.newKeySet();
  private final Set<String> watched = ConcurrentHashMap.newKeySet();

  @Test
  void theKubeletStartsAlthoughItsFirstRequestsTimeOut(@TempDir Path folder) throws IOException {
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::respond);
    server.start();
    var config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
            .withOnlyHttpWatches(true)
            .withRequestTimeout(300)
            .withRequestRetryBackoffLimit(0)
            .build();
    try (var client = new KubernetesClientBuilder().withConfig(config).build();
        var _ = LocalKubelet.start(client, KubeletSettings.of(folder, List.of("true")))) {
      // An informer has started as soon as it has sent the request for its watch.
      await()
          .untilAsserted(
              () -> assertThat(watched).contains("/apis/apps/v1/deployments", "/api/v1/pods"));
    } finally {
      server.stop(0);
    }
  }

  /** Never responds to the first request for a list, and keeps each watch open. */
  private void respond(HttpExchange exchange) throws IOException {
    var path = exchange.getRequestURI().getPath();
    if (String.valueOf(exchange.getRequestURI().getQuery()).contains("watch=true")) {
      watched.add(path);
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().flush();
    } else if (!listed.add(path)) {
      try (exchange) {
        exchange.sendResponseHeaders(200, EMPTY_LIST.length);
        exchange.getResponseBody().write(EMPTY_LIST);
      }
    }
  }
}
