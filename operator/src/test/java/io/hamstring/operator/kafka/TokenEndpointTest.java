package io.hamstring.operator.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.contract.settings.KafkaSecurity;
import io.hamstring.contract.settings.KafkaSecurity.ClientCredentials;
import io.hamstring.contract.settings.KafkaSecurity.Mechanism;
import io.hamstring.contract.settings.KafkaSecurity.TokenSource;
import io.hamstring.contract.settings.KafkaSecurity.Transport;
import io.hamstring.operator.telemetry.ClusterConnectivity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients whose OAuth token endpoint answers only when the test says so. */
class TokenEndpointTest {

  private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final BlockingQueue<HttpExchange> requests = new LinkedBlockingQueue<>();
  private HttpServer endpoint;
  private ServerSocket silentBroker;
  private String url;
  private String secret = "pw";

  @BeforeEach
  void start() throws IOException {
    silentBroker = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    endpoint.createContext("/token", requests::add);
    endpoint.start();
    url = "http://127.0.0.1:" + endpoint.getAddress().getPort() + "/token";
    System.setProperty(ALLOWED_URLS, url);
  }

  @AfterEach
  void stop() throws IOException {
    System.clearProperty(ALLOWED_URLS);
    endpoint.stop(0);
    silentBroker.close();
  }

  /** Creates and closes a client on a new thread; the result is that of a poll without a client. */
  private CompletableFuture<ClusterConnectivity> createClient(ClientCredentials credentials) {
    var settings =
        new KafkaSecurity(Transport.PLAINTEXT, List.of(), credentials)
            .clientSettings(file -> secret);
    var cluster = new KafkaCluster("127.0.0.1:" + silentBroker.getLocalPort(), "", settings);
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            cluster.createClient("test").close(Duration.ZERO);
            return ClusterConnectivity.REACHABLE;
          } catch (KafkaException refused) {
            return AdminErrorClassifier.connectivityWithoutClient(refused);
          }
        },
        task -> new Thread(task).start());
  }

  private CompletableFuture<ClusterConnectivity> createOauthClient() {
    return createClient(
        ClientCredentials.tokens("a", "secret", new TokenSource(url, null, List.of(), Map.of())));
  }

  private HttpExchange nextRequest() throws InterruptedException {
    return requests.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  private static void sendToken(HttpExchange request) throws IOException {
    long now = Instant.now().getEpochSecond();
    var claims = "{\"sub\":\"a\",\"iat\":%d,\"exp\":%d}".formatted(now, now + 3600);
    var token = encoded("{\"alg\":\"none\"}") + "." + encoded(claims) + "." + encoded("signature");
    var body = ("{\"access_token\":\"" + token + "\"}").getBytes(UTF_8);
    request.sendResponseHeaders(200, body.length);
    request.getResponseBody().write(body);
    request.close();
  }

  private static String encoded(String text) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
  }

  @Test
  void neighbourGetsItsClientWhileAnEndpointIsSilent() throws Exception {
    var waiting = createOauthClient();
    var request = nextRequest();

    assertThat(createClient(ClientCredentials.password(Mechanism.SCRAM_SHA_512, "b", "password")))
        .succeedsWithin(PATIENCE)
        .isEqualTo(ClusterConnectivity.REACHABLE);
    assertThat(waiting).isNotDone();

    sendToken(request);
    assertThat(waiting).succeedsWithin(PATIENCE).isEqualTo(ClusterConnectivity.REACHABLE);
    assertThat(requests).as("one request for one client").isEmpty();
  }

  @Test
  void clientSecretCanContainNonAsciiCharactersQuotesAndLineBreaks() throws Exception {
    secret = "hunter2 €ü \"a\" 'b' \\\nc";
    var client = createOauthClient();
    var request = nextRequest();
    request.sendResponseHeaders(401, -1);
    request.close();

    assertThat(request.getRequestHeaders().getFirst("Authorization"))
        .isEqualTo("Basic " + Base64.getEncoder().encodeToString(("a:" + secret).getBytes(UTF_8)));
    assertThat(client)
        .succeedsWithin(PATIENCE)
        .satisfies(found -> assertThat(found.detail()).contains(url).doesNotContain("hunter2"));
  }

  @Test
  @Tag("nightly")
  void silentEndpointIsAnOutageWithItsAddress() {
    assertThat(createOauthClient())
        .succeedsWithin(PATIENCE)
        .satisfies(
            found -> {
              assertThat(found.state()).isEqualTo(ClusterConnectivity.State.UNREACHABLE);
              assertThat(found.detail()).contains("cannot get an access token from " + url);
            });
  }

  @Test
  void endpointThatIsNotAllowedIsNotAsked() {
    System.setProperty(ALLOWED_URLS, url + "/other");

    assertThat(createOauthClient())
        .succeedsWithin(PATIENCE)
        .satisfies(found -> assertThat(found.detail()).contains("kafka.allowedTokenUrls"));
    assertThat(requests).isEmpty();
  }
}
