package io.hamstring.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HttpSenderTest {

  private static final String HEADERS = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n";

  private final ServerSocket server;
  private final HttpClient http = HttpClients.newBuilder().build();

  HttpSenderTest() throws IOException {
    server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
  }

  @AfterEach
  void close() throws IOException {
    http.shutdownNow();
    server.close();
  }

  @Test
  void aResponseArrivesWhileAStageBlocksTheCommonPool() throws Exception {
    var pool = ForkJoinPool.commonPool();
    var blocked = new CountDownLatch(pool.getParallelism());
    var released = new CountDownLatch(1);
    try {
      for (int thread = 0; thread < pool.getParallelism(); thread++) {
        pool.submit(
            () -> {
              blocked.countDown();
              return released.await(1, TimeUnit.MINUTES);
            });
      }
      assertThat(blocked.await(1, TimeUnit.MINUTES)).isTrue();
      respondWith(HEADERS + "ok");

      assertThat(send(Duration.ofSeconds(20)).body()).isEqualTo("ok");
    } finally {
      released.countDown();
    }
  }

  @Test
  void aLateBodyTimesOutAndClosesItsConnection() throws Exception {
    var untilClosed = respondWith(HEADERS + "o");

    assertThatThrownBy(() -> send(Duration.ofSeconds(2)))
        .isInstanceOf(HttpTimeoutException.class)
        .hasMessage("did not respond within 2000 ms");
    assertThat(untilClosed).succeedsWithin(Duration.ofMinutes(1));
  }

  private HttpResponse<String> send(Duration timeout) throws Exception {
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getLocalPort()));
    return HttpSender.send(http, request.build(), HttpResponse.BodyHandlers.ofString(), timeout);
  }

  /** The result completes when the client closes the connection. */
  private FutureTask<byte[]> respondWith(String response) {
    var connection =
        new FutureTask<>(
            () -> {
              try (var socket = server.accept()) {
                socket.getInputStream().read();
                socket.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
                return socket.getInputStream().readAllBytes();
              }
            });
    Thread.ofPlatform().daemon().start(connection);
    return connection;
  }
}
