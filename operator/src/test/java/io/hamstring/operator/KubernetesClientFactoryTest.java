package io.hamstring.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator's client of the API server, before a server that says what it is told to say. */
@Tag("slow")
class KubernetesClientFactoryTest {

  private static final String POD =
      """
      {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "w-0", "namespace": "a"}}
      """;

  private final Deque<Answer> answers = new ArrayDeque<>();
  private final List<Instant> asked = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private KubernetesClient client;

  private record Answer(int code, String retryAfter, String body) {}

  @BeforeEach
  void start() throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            asked.add(Instant.now());
            var answer = answers.remove();
            if (!answer.retryAfter.isEmpty()) {
              exchange.getResponseHeaders().add("Retry-After", answer.retryAfter);
            }
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            var body = answer.body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(answer.code, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    client =
        KubernetesClientFactory.create(
            new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
                .build());
  }

  @AfterEach
  void stop() {
    client.close();
    server.stop(0);
  }

  private Duration between(int earlier, int later) {
    return Duration.between(asked.get(earlier), asked.get(later));
  }

  @Test
  void clientWaitsForTheRetryAfterTime() {
    answers.add(new Answer(429, "5", "{}"));
    answers.add(new Answer(503, "1", "{}"));
    answers.add(new Answer(500, "", "{}"));
    answers.add(new Answer(200, "", POD));

    var pod = client.pods().inNamespace("a").withName("w-0").get();

    assertThat(pod.getMetadata().getName()).isEqualTo("w-0");
    assertThat(asked).hasSize(4);
    assertThat(between(0, 1)).isGreaterThanOrEqualTo(Duration.ofSeconds(5));
    assertThat(between(1, 2)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
  }

  /** As kube-apiserver 1.36 sends it after a quiet minute. */
  @Test
  void bookmarkOfAPodWatchIsRead() {
    var bookmark =
        client
            .getKubernetesSerialization()
            .unmarshal(
                """
                {"type":"BOOKMARK","object":{"kind":"Pod","apiVersion":"v1",\
                "metadata":{"resourceVersion":"477"},"spec":{"containers":null},"status":{}}}
                """,
                WatchEvent.class);

    assertThat(bookmark.getObject()).isInstanceOf(Pod.class);
    assertThat(((Pod) bookmark.getObject()).getMetadata().getResourceVersion()).isEqualTo("477");
  }
}
