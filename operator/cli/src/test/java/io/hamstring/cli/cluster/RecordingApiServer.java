package io.hamstring.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.hamstring.broker.BrokerCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLPeerUnverifiedException;

/** An HTTPS server on loopback that has no pipelines, and records the identity of each request. */
final class RecordingApiServer implements AutoCloseable {

  private static final byte[] EMPTY_LIST =
      """
      {"apiVersion": "hamstring.io/v1alpha1", "kind": "HamstringPipelineList", "items": []}
      """
          .getBytes(UTF_8);

  private final Set<String> requests = ConcurrentHashMap.newKeySet();
  private final HttpsServer server;
  private volatile int status = 200;

  RecordingApiServer(BrokerCertificates.Identity identity, Path clientAuthority) throws Exception {
    var files =
        new ConfigBuilder(Config.empty())
            .withCaCertFile(clientAuthority.toString())
            .withClientCertFile(identity.certificate().toString())
            .withClientKeyFile(identity.key().toString())
            .withClientKeyAlgo("EC")
            .build();
    var tls = SSLUtils.sslContext(SSLUtils.keyManagers(files), SSLUtils.trustManagers(files));
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(
        new HttpsConfigurator(tls) {
          @Override
          public void configure(HttpsParameters connection) {
            var parameters = tls.getDefaultSSLParameters();
            parameters.setWantClientAuth(true);
            connection.setSSLParameters(parameters);
          }
        });
    server.createContext("/", this::respond);
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  void respondWith(int code) {
    status = code;
  }

  /** The distinct identities since the last call. */
  Set<String> takeRequests() {
    var taken = Set.copyOf(requests);
    requests.clear();
    return taken;
  }

  private void respond(HttpExchange request) throws IOException {
    try (request) {
      var identity = new TreeMap<String, List<String>>();
      request
          .getRequestHeaders()
          .forEach((name, values) -> identity.put(name.toLowerCase(Locale.ROOT), values));
      identity.keySet().removeIf(name -> !name.matches(".*authorization|impersonate-.*"));
      requests.add(certificateOf((HttpsExchange) request) + " " + identity);
      request.getResponseHeaders().add("Content-Type", "application/json");
      request.sendResponseHeaders(status, status == 200 ? EMPTY_LIST.length : -1);
      if (status == 200) {
        request.getResponseBody().write(EMPTY_LIST);
      }
    }
  }

  private static String certificateOf(HttpsExchange request) {
    try {
      return request.getSSLSession().getPeerPrincipal().getName();
    } catch (SSLPeerUnverifiedException none) {
      return "no certificate";
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
