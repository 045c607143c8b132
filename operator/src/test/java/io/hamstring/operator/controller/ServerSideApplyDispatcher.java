package io.hamstring.operator.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.server.mock.KubernetesCrudDispatcher;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.fabric8.mockwebserver.dsl.HttpMethod;
import io.fabric8.mockwebserver.http.Buffer;
import io.fabric8.mockwebserver.http.MockResponse;
import io.fabric8.mockwebserver.http.RecordedRequest;
import io.fabric8.mockwebserver.http.Response;
import io.fabric8.mockwebserver.http.WebSocket;
import io.fabric8.mockwebserver.http.WebSocketListener;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;

/**
 * Adds server-side apply to the mock API server, as create or merge patch. It tracks field
 * ownership only for replicas, and records every write.
 */
final class ServerSideApplyDispatcher extends KubernetesCrudDispatcher {

  private final List<String> writes = new CopyOnWriteArrayList<>();
  private final ReplicaFieldOwners owners = new ReplicaFieldOwners();
  private final List<String> openWatches = new CopyOnWriteArrayList<>();
  private final ReentrantLock lock = new ReentrantLock();
  private volatile String refusedPath = "";
  private volatile String forbiddenNamespace = "";
  private volatile Fault fault = new Fault("", "", 0, "", 0);
  private volatile String unknownField = "";
  private volatile UnaryOperator<String> mutation = UnaryOperator.identity();

  private record Fault(String method, String path, int code, String status, int times) {

    boolean concerns(RecordedRequest request) {
      var asked = request.getPath().contains("watch=true") ? "WATCH" : request.getMethod();
      return times > 0 && asked.equals(method) && request.getPath().contains(path);
    }

    Fault once() {
      return new Fault(method, path, code, status, times - 1);
    }

    MockResponse answer() {
      return new MockResponse()
          .setResponseCode(code)
          .setBody(
              "{\"apiVersion\":\"v1\",\"kind\":\"Status\",\"status\":\"Failure\",\"code\":"
                  + code
                  + ","
                  + status
                  + "}");
    }
  }

  /** Lets the next {@code times} requests with this method (or {@code WATCH}) and path fail. */
  void failNext(String method, String path, int code, int times) {
    failNext(method, path, code, "\"message\":\"planted\"", times);
  }

  /**
   * The same with more of what the server says.
   *
   * @param status fields of the answer, as JSON
   */
  void failNext(String method, String path, int code, String status, int times) {
    fault = new Fault(method, path, code, status, times);
  }

  /** From now on the CRD of pipelines lacks that field of the status. */
  void lacksStatusField(String name) {
    unknownField = name;
  }

  /**
   * Changes an object, or removes it if there is nothing left of it, and tells no watch of it, as
   * if the watches were cut off.
   */
  void changeWithoutEvent(String path, UnaryOperator<JsonNode> change) {
    var entry = findResource(getKey(path));
    var changed = change.apply(Serialization.unmarshal(entry.getValue(), JsonNode.class));
    if (changed == null) {
      map.remove(entry.getKey());
    } else {
      map.put(entry.getKey(), Serialization.asJson(changed));
    }
  }

  /** Answers 403 to all requests for this namespace; to none if it is empty. */
  void forbid(String namespace) {
    forbiddenNamespace = namespace;
  }

  /** Changes the JSON of each applied object, like a mutating webhook. */
  void mutate(UnaryOperator<String> change) {
    mutation = change;
  }

  int failuresLeft() {
    return fault.times;
  }

  @Override
  public MockResponse dispatch(RecordedRequest request) {
    lock.lock();
    try {
      if (fault.concerns(request)) {
        fault = fault.once();
        return fault.answer();
      }
    } finally {
      lock.unlock();
    }
    if (!forbiddenNamespace.isEmpty()
        && request.getPath().contains("/namespaces/" + forbiddenNamespace + "/")) {
      return new Fault("", "", 403, "\"message\":\"forbidden\"", 1).answer();
    }
    return super.dispatch(request);
  }

  /** All writes since the start, such as {@code PATCH /apis/…}. */
  List<String> writes() {
    return writes;
  }

  /** The paths of the watches that clients keep open. */
  List<String> openWatches() {
    return openWatches;
  }

  @Override
  public MockResponse handleWatch(String path) {
    var response = super.handleWatch(path);
    return response.withWebSocketUpgrade(
        new CountedWatch(path, response.getWebSocketListener(), openWatches));
  }

  /** Notes when a watch ends. */
  private static final class CountedWatch extends WebSocketListener {

    private final String path;
    private final WebSocketListener watch;
    private final List<String> open;

    CountedWatch(String path, WebSocketListener watch, List<String> open) {
      this.path = path;
      this.watch = watch;
      this.open = open;
    }

    @Override
    public void onOpen(WebSocket socket, Response response) {
      open.add(path);
      watch.onOpen(socket, response);
    }

    @Override
    public void onClosing(WebSocket socket, int code, String reason) {
      open.remove(path);
      watch.onClosing(socket, code, reason);
    }

    @Override
    public void onClosed(WebSocket socket, int code, String reason) {
      // The mock waits here for events that only the calling thread can send.
      CompletableFuture.runAsync(() -> watch.onClosed(socket, code, reason));
    }

    @Override
    public void onFailure(WebSocket socket, Throwable failure, Response response) {
      open.remove(path);
      CompletableFuture.runAsync(() -> watch.onFailure(socket, failure, response));
    }
  }

  /** Answers 403 to writes whose path contains {@code part}; to none if it is empty. */
  void refuse(String part) {
    refusedPath = part;
  }

  @Override
  public MockResponse handleCreate(RecordedRequest request) {
    if (request.getPath().endsWith("/selfsubjectrulesreviews")) {
      return new MockResponse()
          .setResponseCode(201)
          .setBody(
              """
              {"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectRulesReview", "status":
                {"resourceRules": [{"apiGroups": ["*"], "resources": ["*"], "verbs": ["*"]}]}}
              """);
    }
    writes.add("POST " + request.getPath());
    return super.handleCreate(request);
  }

  @Override
  public MockResponse handleUpdate(RecordedRequest request) {
    writes.add("PUT " + request.getPath());
    return super.handleUpdate(request);
  }

  @Override
  public MockResponse handleDelete(String path) {
    writes.add("DELETE " + path);
    return super.handleDelete(path);
  }

  @Override
  public MockResponse handlePatch(RecordedRequest request) {
    writes.add("PATCH " + request.getPath());
    if (!refusedPath.isEmpty() && request.getPath().contains(refusedPath)) {
      return new MockResponse()
          .setResponseCode(403)
          .setBody(
              "{\"apiVersion\":\"v1\",\"kind\":\"Status\",\"status\":\"Failure\",\"code\":403,"
                  + "\"message\":\"exceeded quota\"}");
    }
    var type = request.getHeader("Content-Type");
    var path = request.getPath().replaceAll("\\?.*", "");
    if (type == null || !type.contains("apply-patch")) {
      return patched(request, path);
    }
    var body = mutation.apply(request.getUtf8Body());
    if (!unknownField.isEmpty() && body.contains("\"" + unknownField + "\"")) {
      return new Fault(
              "",
              "",
              500,
              "\"message\":\"failed to create typed patch object: .status.%s: field not declared in schema\""
                  .formatted(unknownField),
              1)
          .answer();
    }
    lock.lock();
    try {
      var isStatus = path.endsWith("/status");
      var isThere = findResource(getKey(path.replaceAll("/status$", ""))) != null;
      if (isStatus && !isThere) {
        return new MockResponse().setResponseCode(404);
      }
      if (!isThere) {
        owners.created(path, request.getPath(), Serialization.unmarshal(body, JsonNode.class));
        return super.handleCreate(
            request(request, HttpMethod.POST, path.substring(0, path.lastIndexOf('/')), body));
      }
      var stored = Serialization.unmarshal(stored(path), JsonNode.class);
      var said = Serialization.unmarshal(body, JsonNode.class);
      var replicas = owners.apply(path, request.getPath(), stored, said);
      if (replicas == ReplicaFieldOwners.CONFLICT) {
        return new MockResponse()
            .setResponseCode(409)
            .setBody(
                "{\"apiVersion\":\"v1\",\"kind\":\"Status\",\"status\":\"Failure\",\"code\":409,"
                    + "\"reason\":\"Conflict\",\"message\":\"conflict with another manager\"}");
      }
      var merged = merged(stored, said);
      if (said.has("data")) {
        // Entries that the operator no longer applies are removed.
        ((ObjectNode) merged).set("data", said.get("data"));
      }
      if (replicas != null) {
        ((ObjectNode) merged.get("spec")).put("replicas", replicas);
      }
      return super.handleUpdate(
          request(request, HttpMethod.PUT, path, Serialization.asJson(merged)));
    } finally {
      lock.unlock();
    }
  }

  /** The mock takes a path with a query for that of the object, and knows no patch that tests. */
  private MockResponse patched(RecordedRequest request, String path) {
    var patch = Serialization.unmarshal(request.getUtf8Body(), JsonNode.class);
    for (var operation : patch) {
      if (operation.path("op").asText().equals("test") && findResource(getKey(path)) != null) {
        var there = Serialization.unmarshal(stored(path), JsonNode.class);
        if (!there.at(operation.get("path").asText()).equals(operation.get("value"))) {
          return new Fault("", "", 422, "\"message\":\"the server rejected our request\"", 1)
              .answer();
        }
      }
    }
    if (!unknownField.isEmpty()) {
      patch.findParents(unknownField).forEach(found -> ((ObjectNode) found).remove(unknownField));
    }
    if (patch.at("/spec/stages").isArray()) {
      lock.lock();
      try {
        var merged = merged(Serialization.unmarshal(stored(path), JsonNode.class), patch);
        return super.handleUpdate(
            request(request, HttpMethod.PUT, path, Serialization.asJson(merged)));
      } finally {
        lock.unlock();
      }
    }
    return super.handlePatch(request(request, HttpMethod.PATCH, path, Serialization.asJson(patch)));
  }

  private static RecordedRequest request(
      RecordedRequest original, HttpMethod method, String path, String body) {
    return new RecordedRequest(
        "HTTP/1.1",
        method,
        path,
        original.getHeaders(),
        new Buffer(body.getBytes(StandardCharsets.UTF_8)));
  }

  private String stored(String path) {
    return findResource(getKey(path.replaceAll("/status$", ""))).getValue();
  }

  /** The mock's own merge patch appends to lists instead of replacing them. */
  private static JsonNode merged(JsonNode stored, JsonNode said) {
    if (!said.isObject() || stored == null || !stored.isObject()) {
      return said;
    }
    ObjectNode merged = stored.deepCopy();
    for (var field : said.properties()) {
      merged.set(field.getKey(), merged(stored.get(field.getKey()), field.getValue()));
    }
    return merged;
  }
}
