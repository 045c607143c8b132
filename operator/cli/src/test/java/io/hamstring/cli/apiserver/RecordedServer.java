package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.cli.apiserver.RecordedExchange.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Sends a recorded response to the first request. After that, it behaves like a healthy API server
 * with a single object.
 */
final class RecordedServer implements AutoCloseable {

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final AtomicReference<Response> next;
  private final JsonNode object;
  private final HttpServer server;

  /**
   * Starts the server. A recorded watch is sent to the first watch request, any other response to
   * the first other request.
   */
  RecordedServer(Response response, JsonNode object) throws IOException {
    this.next = new AtomicReference<>(response);
    this.object = object;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.setExecutor(threads);
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      var watches = exchange.getRequestURI().toString().contains("watch=true");
      var recorded = next.get();
      if (recorded != null && recorded.isWatch() == watches && next.compareAndSet(recorded, null)) {
        recorded.headers().forEach(exchange.getResponseHeaders()::set);
        if (watches) {
          stream(exchange, recorded.events(), recorded.ended());
        } else {
          send(exchange, recorded.status(), recorded.body());
        }
        return;
      }
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      if (watches) {
        stream(exchange, List.of(), false);
      } else {
        send(exchange, 200, currentState(exchange));
      }
    }
  }

  /** Returns an empty list until the recorded response was sent, and the object after that. */
  private JsonNode currentState(HttpExchange exchange) {
    if (!exchange.getRequestMethod().equals("GET")) {
      return object;
    }
    var list = Json.object().put("kind", object.path("kind").asText() + "List");
    list.set("apiVersion", object.path("apiVersion"));
    list.putObject("metadata").put("resourceVersion", "1");
    var items = list.putArray("items");
    if (next.get() == null) {
      items.add(object);
    }
    return list;
  }

  private static void send(HttpExchange exchange, int status, JsonNode body) throws IOException {
    var text = body.isTextual() ? body.asText() : body.toString();
    var bytes = text.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  private void stream(HttpExchange exchange, List<JsonNode> events, boolean ends)
      throws IOException {
    exchange.sendResponseHeaders(200, 0);
    var out = exchange.getResponseBody();
    for (var event : events) {
      out.write((event + "\n").getBytes(StandardCharsets.UTF_8));
    }
    if (ends) {
      return;
    }
    var added = Json.object().put("type", "ADDED");
    added.set("object", object);
    out.write((added + "\n").getBytes(StandardCharsets.UTF_8));
    out.flush();
    try {
      closed.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed.countDown();
    server.stop(0);
    threads.shutdownNow();
  }
}
