package io.hamstring.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ExceptionHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.hamstring.api.v1alpha1.StageStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Informers of the operator's client, against a server that sends a watch in chosen parts. */
class KubernetesWatchTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final BlockingQueue<byte[]> parts = new LinkedBlockingQueue<>();
  private final AtomicInteger lists = new AtomicInteger();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private volatile boolean forbidden;
  private HttpServer server;
  private KubernetesClient client;
  private SharedIndexInformer<ConfigMap> informer;

  @BeforeEach
  void start() throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
    client =
        KubernetesClientFactory.create(
            new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                .build());
    informer = client.configMaps().inNamespace("a").runnableInformer(0);
    // As JOSDK does.
    informer.exceptionHandler(
        (isStarted, failure) -> !ExceptionHandler.isDeserializationException(failure));
    informer.start();
  }

  @AfterEach
  void stop() {
    informer.stop();
    client.close();
    server.stop(0);
    threads.shutdownNow();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      var isWatch = exchange.getRequestURI().toString().contains("watch=true");
      exchange.sendResponseHeaders(isWatch && forbidden ? 403 : 200, 0);
      var body = exchange.getResponseBody();
      // The server of JDK 25 does not send the headers by itself.
      body.flush();
      while (isWatch && !forbidden) {
        body.write(parts.take());
        body.flush();
      }
      if (isWatch) {
        return;
      }
      lists.incrementAndGet();
      body.write(
          "{\"kind\":\"ConfigMapList\",\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[]}"
              .getBytes(StandardCharsets.UTF_8));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static byte[] added(String name, String value) {
    return """
        {"type":"ADDED","object":{"kind":"ConfigMap","apiVersion":"v1","metadata":\
        {"namespace":"a","name":"%s","resourceVersion":"2"},"data":{"value":"%s"}}}
        """
        .formatted(name, value)
        .getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] addedWithMetadata(String name, String field) {
    return new String(added(name, "read"), StandardCharsets.UTF_8)
        .replace("\"namespace\"", field + ",\"namespace\"")
        .getBytes(StandardCharsets.UTF_8);
  }

  private void holds(String name, String value) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(informer.getStore().getByKey("a/" + name))
                    .isNotNull()
                    .extracting(map -> map.getData().get("value"))
                    .isEqualTo(value));
  }

  @Test
  void watchIsOpenBeforeTheFirstEvent() {
    await().atMost(PATIENCE).until(informer::isWatching);
  }

  @Test
  void rejectedWatchIsNotOpen() {
    await().atMost(PATIENCE).until(informer::isWatching);

    forbidden = true;
    parts.add(added("last", "before the watch ends"));

    await().atMost(PATIENCE).until(() -> !informer.isWatching());
    holds("last", "before the watch ends");

    forbidden = false;

    await().atMost(PATIENCE).until(informer::isWatching);
  }

  @Test
  void eventsBeyondTheLimitsOfJacksonAreRead() {
    var fields =
        Map.of(
            "deep", "{\"f:a\":".repeat(10_000) + "{}" + "}".repeat(10_000),
            "name", "{\"" + "k".repeat(60_000) + "\":{}}",
            "emoji", "{\"f:🐹\":{}}",
            "number", "{\"f:a\":" + "9".repeat(2_000) + "}");

    fields.forEach(
        (name, value) ->
            parts.add(addedWithMetadata(name, "\"managedFields\":[{\"fieldsV1\":" + value + "}]")));

    fields.keySet().forEach(name -> holds(name, "read"));
    assertThat(lists).hasValue(1);
  }

  @Test
  void integerOfAStatusThatNeedsMoreThan32BitsIsMissing() {
    var stage =
        client
            .getKubernetesSerialization()
            .unmarshal("{\"replicas\": 3000000000, \"partitions\": 2147483647}", StageStatus.class);

    assertThat(stage.replicas).isNull();
    assertThat(stage.partitions).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void watchStartsAgainAfterAnUnreadableEvent() {
    parts.add(addedWithMetadata("odd", "\"generation\":\"first\""));

    await().atMost(PATIENCE).until(() -> lists.get() > 1 && informer.isWatching());
  }

  @Test
  void eventsWithNonAsciiCharactersAreReadCompletely() {
    var text = "Prüfung – 検査 🐹 \\\"ok\\\"";
    var event = added("first", text);
    // The last letter before the quotation mark has four bytes.
    var middle = new String(event, StandardCharsets.ISO_8859_1).indexOf('\u00f0') + 2;

    parts.add(Arrays.copyOfRange(event, 0, middle));
    parts.add(Arrays.copyOfRange(event, middle, event.length));
    parts.add(added("second", "plain"));

    holds("second", "plain");
    holds("first", text.replace("\\", ""));
    assertThat(lists).as("lists: the client reads all again after a watch that failed").hasValue(1);
  }
}
