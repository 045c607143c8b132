package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;

/**
 * A Kubernetes API server in this process, on a free loopback port. It starts with the namespace
 * {@code default}. Each watch occupies a thread.
 */
public final class LocalApiServer implements AutoCloseable {

  private static final int SECRET_BYTES = 16;
  private static final int BACKLOG = 128;
  private static final long LOG_INTERVAL_MILLIS = 200;

  static {
    // The JDK reads these properties when its HTTP server is first used. Without {@code nodelay},
    // each response waits about 40 ms for an acknowledgement. {@code idleInterval} keeps idle
    // connections open for an hour.
    for (var setting :
        List.of("sun.net.httpserver.nodelay=true", "sun.net.httpserver.idleInterval=3600")) {
      var parts = setting.split("=");
      if (System.getProperty(parts[0]) == null) {
        System.setProperty(parts[0], parts[1]);
      }
    }
  }

  private final String secret = newSecret();
  private final Map<String, ResourceType> types = ResourceType.builtIn();
  private final ObjectStore store = new ObjectStore();
  private final ObjectRequests requests =
      new ObjectRequests(store, types, new ObjectDeletion(store, types));
  private volatile ContainerLogSource logs = (namespace, pod, name, previous) -> Optional.empty();
  private final HttpServer server;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(
          task -> {
            var daemon = new Thread(task, "api-server");
            daemon.setDaemon(true);
            return daemon;
          });

  /** Finds the log files of containers. */
  @FunctionalInterface
  public interface ContainerLogSource {

    /**
     * Returns the log file of a container.
     *
     * @param container empty for the first container
     * @param previous whether to return the log before the last restart
     */
    Optional<Path> find(String namespace, String pod, String container, boolean previous);
  }

  private LocalApiServer() throws IOException {
    server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), BACKLOG);
    server.createContext("/" + secret, this::handle);
    server.setExecutor(threads);
  }

  /** Starts an API server. */
  public static LocalApiServer start() {
    try {
      var api = new LocalApiServer();
      api.createNamespace("default");
      api.server.start();
      return api;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot listen on a loopback port", e);
    }
  }

  /**
   * Returns the server's URL. Its path contains a secret, because anyone who can create a
   * Deployment here can run programs as this user, and other local users and web pages can reach
   * loopback addresses. A token is not possible: kubectl sends none without TLS.
   */
  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + secret;
  }

  /** Creates a client with {@code default} as its namespace. The caller closes it. */
  public KubernetesClient client() {
    return new KubernetesClientBuilder().withConfig(config()).build();
  }

  /** Returns the configuration for a client. */
  public Config config() {
    return new ConfigBuilder(Config.empty())
        .withMasterUrl(url())
        .withNamespace("default")
        .withOnlyHttpWatches(true)
        .withTrustCerts(false)
        .build();
  }

  /** Writes a kubeconfig that only the current user can read, and returns {@code file}. */
  public Path writeKubeconfig(Path file) {
    var text =
        """
        apiVersion: v1
        kind: Config
        clusters: [{name: local, cluster: {server: "%s"}}]
        users: [{name: local, user: {}}]
        contexts: [{name: local, context: {cluster: local, user: local, namespace: default}}]
        current-context: local
        """
            .formatted(url());
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      Files.writeString(file, text);
      return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  /** Creates the CustomResourceDefinition in {@code yaml}. */
  public void createCrd(InputStream yaml) {
    try {
      create(ResourceType.CRDS, Json.readObject(yaml.readAllBytes()));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the CustomResourceDefinition", e);
    }
  }

  /** Creates a namespace. */
  public void createNamespace(String name) {
    var namespace = Json.object();
    namespace.putObject("metadata").put("name", name);
    create(ResourceType.NAMESPACES, namespace);
  }

  private void create(String type, ObjectNode object) {
    store.withLock(() -> requests.create(ApiRequest.internal(types.get(type)), object));
  }

  /**
   * Changes each custom resource before it is validated, as a mutating webhook does.
   *
   * @param change gets the kind and the object
   */
  public void setMutation(BiConsumer<String, ObjectNode> change) {
    requests.setMutation(change);
  }

  /** Sets the source of the logs for {@code kubectl logs}. */
  public void setLogSource(ContainerLogSource source) {
    logs = source;
  }

  /**
   * Removes the history of changes, as etcd does every few minutes. A watch from an earlier version
   * then fails, and the client lists again.
   */
  public void compact() {
    store.compact();
  }

  /** Ends all watches and stops the server. */
  @Override
  public void close() {
    store.close();
    server.stop(0);
    threads.shutdownNow();
  }

  private static String newSecret() {
    var bytes = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      try {
        respond(exchange);
      } catch (ApiException refused) {
        sendJson(exchange, refused.code(), refused.toStatus());
      } catch (RuntimeException e) {
        var refused = new ApiException(500, "InternalError", "internal error: " + e);
        sendJson(exchange, refused.code(), refused.toStatus());
      }
    }
  }

  private void respond(HttpExchange exchange) throws IOException {
    // kubectl may put two slashes between the context's path and the rest.
    var contextPath = exchange.getHttpContext().getPath();
    var path =
        exchange.getRequestURI().getPath().substring(contextPath.length()).replace("//", "/");
    var document = new Discovery(types).at(path, contextPath);
    if (document.isPresent()) {
      sendJson(exchange, 200, document.get());
      return;
    }
    var request =
        ApiRequest.read(exchange, path, types.values())
            .orElseThrow(
                () -> new ApiException(404, "NotFound", "this server does not serve " + path));
    if (request.mediaType().contains("protobuf")) {
      throw new ApiException(
          415,
          "UnsupportedMediaType",
          "send JSON or YAML: kubectl create … --dry-run=client -o yaml | kubectl apply -f -");
    }
    if (request.subresource().equals("log")) {
      sendLog(exchange, request);
    } else if (request.flag("watch")) {
      new WatchStream(store, request).send(exchange);
    } else {
      sendJson(exchange, 200, requests.handle(request));
    }
  }

  private static void sendJson(HttpExchange exchange, int code, JsonNode body) throws IOException {
    var bytes = Json.write(body);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(code, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  /** Sends a container's log, for {@code kubectl logs}. */
  private void sendLog(HttpExchange exchange, ApiRequest request) throws IOException {
    var file =
        logs.find(
                request.namespace(),
                request.name(),
                request.parameter("container"),
                request.flag("previous"))
            .filter(Files::exists)
            .orElseThrow(() -> ApiException.notFound(request.type(), request.name()));
    exchange.getResponseHeaders().set("Content-Type", "text/plain");
    exchange.sendResponseHeaders(200, 0);
    var out = exchange.getResponseBody();
    try (var in = Files.newInputStream(file)) {
      var text = in.readAllBytes();
      var start = startOfTail(text, request.parameter("tailLines"));
      out.write(text, start, text.length - start);
      out.flush();
      while (request.flag("follow") && !store.isClosed() && store.find(request.key()).isPresent()) {
        store.awaitChanges(store.version(), LOG_INTERVAL_MILLIS);
        in.transferTo(out);
        out.flush();
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static int startOfTail(byte[] text, String lines) {
    if (lines.isEmpty()) {
      return 0;
    }
    // Do not count the line feed at the end of the file.
    var left = Integer.parseInt(lines);
    for (var start = text.length - 1; start > 0; start--) {
      if (text[start - 1] == '\n' && --left == 0) {
        return start;
      }
    }
    return 0;
  }
}
