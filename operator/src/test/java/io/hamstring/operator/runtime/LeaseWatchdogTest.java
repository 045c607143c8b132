package io.hamstring.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Writes a Lease to a server whose answers take five seconds of a simulated clock. */
class LeaseWatchdogTest {

  private final AtomicLong nanos = new AtomicLong();
  private final List<Duration> deadlines = new CopyOnWriteArrayList<>();

  @ParameterizedTest
  @CsvSource({"0, 9", "1, 4"})
  void leaseCountsFromTheFirstRequestAndNotFromTheAnswer(int failures, int secondsLeft)
      throws IOException {
    var server = slowServer(new AtomicInteger(failures));
    var config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort())
            .build();
    try (var watchdog =
            new LeaseWatchdog(() -> {}, nanos::get, (task, left) -> deadlines.add(left));
        var client =
            new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientBuilderConsumer(
                    http -> http.addOrReplaceInterceptor("lease", watchdog))
                .build()) {
      client
          .resource(
              new LeaseBuilder()
                  .withNewMetadata()
                  .withNamespace("n")
                  .withName("leader")
                  .endMetadata()
                  .build())
          .create();
    } finally {
      server.stop(0);
    }

    assertThat(deadlines).containsExactly(Duration.ofSeconds(secondsLeft));
  }

  private HttpServer slowServer(AtomicInteger failures) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var body = exchange.getRequestBody().readAllBytes();
            nanos.addAndGet(Duration.ofSeconds(5).toNanos());
            exchange.sendResponseHeaders(failures.getAndDecrement() > 0 ? 503 : 201, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return server;
  }
}
