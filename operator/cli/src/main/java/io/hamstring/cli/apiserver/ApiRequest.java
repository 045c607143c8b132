package io.hamstring.cli.apiserver;

import com.sun.net.httpserver.HttpExchange;
import io.hamstring.cli.apiserver.ObjectStore.ObjectKey;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A request for objects.
 *
 * @param namespace empty for all namespaces and for cluster-scoped kinds
 * @param name empty for a collection
 * @param subresource empty for the object itself
 * @param mediaType media type of the body, without parameters
 * @param asTable whether the client wants a table, as {@code kubectl get} does
 */
record ApiRequest(
    String method,
    ResourceType type,
    String namespace,
    String name,
    String subresource,
    Map<String, String> parameters,
    String mediaType,
    boolean asTable,
    byte[] body) {

  /** Creates a request of this server itself. */
  static ApiRequest internal(ResourceType type) {
    return new ApiRequest("POST", type, "", "", "", Map.of(), "", false, new byte[0]);
  }

  /** Reads a request; empty if there is no such kind. */
  static Optional<ApiRequest> read(
      HttpExchange exchange, String path, Collection<ResourceType> types) throws IOException {
    var segments = List.of(path.split("/"));
    var start = path.startsWith("/api/") ? 3 : 4;
    if (segments.size() <= start) {
      return Optional.empty();
    }
    // /api/v1/namespaces/x and /api/v1/namespaces/x/status refer to the namespace itself.
    var inNamespace =
        segments.get(start).equals("namespaces")
            && segments.size() > start + 2
            && !segments.get(start + 2).equals("status");
    var resource = inNamespace ? start + 2 : start;
    var apiVersion = String.join("/", segments.subList(2, start));
    var type =
        types.stream()
            .filter(one -> one.apiVersion().equals(apiVersion))
            .filter(one -> one.plural().equals(segments.get(resource)))
            .findFirst();
    if (type.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new ApiRequest(
            exchange.getRequestMethod(),
            type.get(),
            inNamespace ? segments.get(start + 1) : "",
            segments.size() > resource + 1 ? segments.get(resource + 1) : "",
            segments.size() > resource + 2 ? segments.get(resource + 2) : "",
            parameters(exchange.getRequestURI().getRawQuery()),
            header(exchange, "Content-Type").split(";")[0],
            header(exchange, "Accept").contains("as=Table"),
            exchange.getRequestBody().readAllBytes()));
  }

  private static String header(HttpExchange exchange, String headerName) {
    return Optional.ofNullable(exchange.getRequestHeaders().getFirst(headerName)).orElse("");
  }

  private static Map<String, String> parameters(String query) {
    var parameters = new HashMap<String, String>();
    for (var pair : (query == null ? "" : query).split("&")) {
      var value = URLDecoder.decode(pair.substring(pair.indexOf('=') + 1), StandardCharsets.UTF_8);
      parameters.put(pair.split("=")[0], value);
    }
    return parameters;
  }

  ObjectKey key() {
    return new ObjectKey(type.id(), namespace, name);
  }

  ObjectSelector selector() {
    return ObjectSelector.of(
        type.id(), namespace, parameter("labelSelector"), parameter("fieldSelector"));
  }

  /** Returns the value of a query parameter, or an empty string. */
  String parameter(String parameterName) {
    return parameters.getOrDefault(parameterName, "");
  }

  boolean flag(String parameterName) {
    return List.of("true", "1").contains(parameter(parameterName));
  }

  /** Whether the result is returned but not stored. */
  boolean isDryRun() {
    return !parameter("dryRun").isEmpty();
  }
}
