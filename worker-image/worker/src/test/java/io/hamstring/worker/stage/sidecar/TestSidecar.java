package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.contract.settings.SidecarSettings;
import io.hamstring.support.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;

/** A sidecar whose responses a test defines. */
final class TestSidecar implements AutoCloseable {

  record Response(int status, String body) {}

  interface Responder {
    Response to(String request) throws InterruptedException;
  }

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<String> requests = Collections.synchronizedList(new ArrayList<>());
  private volatile Responder responder = request -> new Response(503, "nothing to say");
  private volatile int readiness = 200;
  private volatile String features = "";

  TestSidecar() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.setExecutor(threads);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  List<String> requests() {
    return List.copyOf(requests);
  }

  void ready(int status) {
    readiness = status;
  }

  void asksFor(String names) {
    features = names;
  }

  void respondsBy(Responder given) {
    responder = given;
  }

  /** Responds with status 200 and the body that {@code body} creates from the request's id. */
  void respondsWith(UnaryOperator<String> body) {
    responder = request -> new Response(200, body.apply(id(request)));
  }

  static String id(String request) {
    return Json.text(Json.document(request.getBytes(UTF_8)).orElseThrow(), "requestId")
        .orElseThrow();
  }

  SidecarProcessor processor(Map<String, Object> further, String... topics) {
    var config = new HashMap<String, Object>(further);
    config.put("port", port());
    var settings = SidecarSettings.of(Map.of(SidecarSettings.KEY, config));
    return new SidecarProcessor(settings, "x", List.of(topics));
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      var response =
          exchange.getRequestMethod().equals("GET")
              ? new Response(
                  exchange.getRequestURI().getPath().equals("/ready") ? readiness : 404, "")
              : answered(request);
      var body = response.body().getBytes(UTF_8);
      if (!features.isEmpty()) {
        exchange.getResponseHeaders().set(Feature.HEADER, features);
      }
      exchange.sendResponseHeaders(response.status(), body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private Response answered(String request) throws InterruptedException {
    requests.add(request);
    return responder.to(request);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    server.stop(0);
  }
}
