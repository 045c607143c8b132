package io.hamstring.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsServer;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.FormatSettings.Mapping;
import io.hamstring.contract.settings.FormatSettings.Registry;
import io.hamstring.support.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Serves on loopback what Apicurio 2.3.1 has answered. The folder {@code recorded} has the output
 * of the commands {@code answers} and {@code write} of {@code src/test/node/client.js}.
 */
public final class RecordedRegistry implements AutoCloseable {

  /** The recorded answer for this ID is that for every unknown request. */
  public static final int UNKNOWN_ID = 999_999;

  private final HttpServer server;
  private final Map<String, JsonNode> answers = new ConcurrentHashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final AtomicInteger lastId = new AtomicInteger(1000);
  private volatile HttpHandler handler = this::answer;

  /**
   * A record from Confluent's client.
   *
   * @param json what a stage must see
   */
  public record Example(String topic, byte[] key, byte[] value, String json) {

    /** Reads a line that the client has printed. */
    public static Example parse(String line) {
      var json = Json.line(line).orElseThrow();
      return new Example(
          json.get("topic").asText(),
          Base64.getDecoder().decode(json.get("key").asText()),
          Base64.getDecoder().decode(json.get("value").asText()),
          json.get("json").asText());
    }
  }

  public RecordedRegistry() throws IOException {
    this(HttpServer.create());
  }

  RecordedRegistry(HttpServer unbound) throws IOException {
    lines("registry.jsonl").stream()
        .map(line -> Json.line(line).orElseThrow())
        .forEach(answer -> answers.put(answer.get("request").asText(), answer));
    server = unbound;
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
          handler.handle(exchange);
        });
    server.start();
  }

  /** An older order, a newer order, a visit and a review, and the same again. */
  public static List<Example> examples() {
    return lines("records.jsonl").stream().map(Example::parse).toList();
  }

  private static List<String> lines(String name) {
    try (var file = RecordedRegistry.class.getResourceAsStream("/recorded/" + name)) {
      return new String(file.readAllBytes(), UTF_8).lines().toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  public String url() {
    var scheme = server instanceof HttpsServer ? "https" : "http";
    return scheme + "://127.0.0.1:" + server.getAddress().getPort();
  }

  public Registry settings() {
    return new Registry(url(), null, null, null, List.of(), FormatSettings.Mapping.V1);
  }

  public Registry settings(Mapping mapping) {
    return new Registry(url(), null, null, null, List.of(), mapping);
  }

  /** Adds a schema in the form of the recorded ones, and returns its ID. */
  public int add(String type, String schema) {
    return add(Json.object().put("schemaType", type).put("schema", schema));
  }

  /** The schema is also version 1 of the subject whose name is its ID. */
  int add(ObjectNode body) {
    int id = lastId.incrementAndGet();
    put("/schemas/ids/" + id, body);
    put("/subjects/" + id + "/versions/1?deleted=true", body.put("id", id));
    return id;
  }

  void put(String request, JsonNode body) {
    answers.put(request, Json.object().put("status", 200).set("body", body));
  }

  /** Lets another handler take all further requests. */
  public void handleWith(HttpHandler other) {
    handler = other;
  }

  /** Sends the recorded answer. Apicurio ignores the subject beside an ID. */
  public void answer(HttpExchange exchange) throws IOException {
    var request = exchange.getRequestURI().toString();
    var known = answers.containsKey(request) ? request : request.replaceFirst("\\?subject=.*", "");
    var answer = answers.getOrDefault(known, answers.get("/schemas/ids/" + UNKNOWN_ID));
    send(exchange, answer.get("status").asInt(), answer.get("body").toString());
  }

  public static void send(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      var bytes = body.getBytes(UTF_8);
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(status, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }

  public List<String> requests() {
    return List.copyOf(requests);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
