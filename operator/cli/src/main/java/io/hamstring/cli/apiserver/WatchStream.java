package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Sends the events of a watch. Occupies one thread until the watch ends. */
record WatchStream(ObjectStore store, ApiRequest request) {

  private static final String MAX_SECONDS = "1800";

  void send(HttpExchange exchange) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, 0);
    var out = exchange.getResponseBody();
    out.flush();
    try {
      var version = request.parameter("resourceVersion");
      var isNew = version.isEmpty() || version.equals("0") || request.flag("sendInitialEvents");
      sendChanges(out, isNew ? sendInitialEvents(out) : Long.parseLong(version));
    } catch (ApiException refused) {
      write(out, "ERROR", refused.toStatus());
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private long sendInitialEvents(OutputStream out) throws IOException {
    var selector = request.selector();
    var snapshot = store.withLock(() -> new Snapshot(store.version(), store.select(selector)));
    for (var object : snapshot.objects()) {
      write(out, "ADDED", toResponse(object));
    }
    if (request.flag("sendInitialEvents")) {
      var type = request.type();
      var bookmark = Json.object().put("kind", type.kind()).put("apiVersion", type.apiVersion());
      var metadata = bookmark.putObject("metadata");
      metadata.put("resourceVersion", Long.toString(snapshot.version()));
      metadata.putObject("annotations").put("k8s.io/initial-events-end", "true");
      write(out, "BOOKMARK", bookmark);
    }
    return snapshot.version();
  }

  private void sendChanges(OutputStream out, long from) throws IOException, InterruptedException {
    var selector = request.selector();
    var timeout = request.parameters().getOrDefault("timeoutSeconds", MAX_SECONDS);
    var end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.parseLong(timeout));
    var seen = from;
    for (var left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
      var changes = store.awaitChanges(seen, TimeUnit.NANOSECONDS.toMillis(left) + 1);
      if (store.isClosed()) {
        return;
      }
      for (var change : changes) {
        seen = change.version();
        var type = change.eventType(selector);
        if (type.isPresent()) {
          write(out, type.get(), toResponse(change.after()));
        }
      }
    }
  }

  private ObjectNode toResponse(ObjectNode object) {
    return request.asTable()
        ? Table.of(request.type(), List.of(object), Json.version(object))
        : object;
  }

  private static void write(OutputStream out, String type, ObjectNode object) throws IOException {
    var event = Json.object().put("type", type);
    event.set("object", object);
    out.write(Json.write(event));
    out.write('\n');
    out.flush();
  }

  private record Snapshot(long version, List<ObjectNode> objects) {}
}
