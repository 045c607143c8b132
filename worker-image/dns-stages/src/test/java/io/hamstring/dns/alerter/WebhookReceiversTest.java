package io.hamstring.dns.alerter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.support.Json;
import io.hamstring.support.TestStageSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpHeaders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the client treats receivers that limit requests, explain errors, or are hard to reach. */
class WebhookReceiversTest {

  private static final InetSocketAddress LOOPBACK =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final List<HttpExchange> requests = new CopyOnWriteArrayList<>();
  private final List<String> problems = new ArrayList<>();
  @TempDir private Path folder;
  private HttpServer receiver;
  private volatile Reply reply = new Reply(200, "", null);
  private long nanos;

  private record Reply(int status, String body, String retryAfter) {}

  @BeforeEach
  void start() throws IOException {
    listen(HttpServer.create(LOOPBACK, 0));
  }

  @AfterEach
  void stop() {
    receiver.stop(0);
  }

  @Test
  void nothingIsPostedUntilTheTimeOfRetryAfter() throws Exception {
    var client = client(Map.of());
    reply = new Reply(429, "rate_limited", "30");

    for (int second = 0; second < 30; second++) {
      nanos = Duration.ofSeconds(second).toNanos();
      assertUnavailable(client, "status 429 (response: rate_limited) and asked for a pause of 30s");
    }
    assertThat(requests).hasSize(1);

    nanos = Duration.ofSeconds(30).toNanos();
    reply = new Reply(200, "ok", null);
    assertThat(post(client)).isEmpty();
    assertThat(requests).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.5                          | PT1.5S
          Sun, 1 Mar 2026 12:02:00 GMT | PT2M
          Sun, 1 Mar 2026 11:00:00 GMT | PT0S
          999999999999999              | PT1H
          -1                           | PT0S
          soon                         | PT0S
          """)
  void retryAfterIsSecondsOrADateByTheClockOfTheReceiver(String value, Duration delay) {
    var headers =
        Map.of("Retry-After", List.of(value), "Date", List.of("Sun, 1 Mar 2026 12:00:00 GMT"));
    var response = new WebhookResponse(503, HttpHeaders.of(headers, (name, text) -> true), "");

    assertThat(response.retryAfter(Instant.EPOCH)).isEqualTo(delay);
  }

  @Test
  void anErrorShowsTheStartOfTheResponseAsOneLineWithoutSecrets() throws Exception {
    Files.writeString(folder.resolve("authorization"), "Bearer password");
    var echo = "no\n\u001b[31m /hooks/T0/B0?token=abcdef for password " + "x".repeat(100_000);
    var client = client(Map.of("authorizationFile", "authorization"));

    reply = new Reply(404, echo, null);
    assertUnavailable(client, "status 404 (response: no \\x1b[31m ***?token=*** for *** xxx");
    reply = new Reply(422, echo, null);
    assertThat(post(client).orElseThrow())
        .startsWith("the webhook rejected the alert: 422 (response: no ")
        .hasSizeLessThan(300);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Bearer\nhunter2", "Bearer hunter2€", "Bearer hunter2ü"})
  void anAuthorizationThatNoHeaderCanCarryIsNotTheFaultOfTheAlert(String value) throws Exception {
    Files.writeString(folder.resolve("authorization"), value);

    assertUnavailable(
        client(Map.of("authorizationFile", "authorization")),
        "config.webhook.authorization must contain one line of ASCII text");
    assertThat(requests).isEmpty();
  }

  @Test
  void anAuthorizationWithQuotesIsSentAndHiddenEvenIfTheResponseEscapesIt() throws Exception {
    var authorization = "Token token=\"hunter2\", realm='a'";
    Files.writeString(folder.resolve("authorization"), authorization);
    reply = new Reply(401, "{\"got\":\"Token token=\\\"hunter2\\\", realm='a'\"}", null);

    assertUnavailable(client(Map.of("authorizationFile", "authorization")), "status 401");
    assertThat(requests.get(0).getRequestHeaders().getFirst("Authorization"))
        .isEqualTo(authorization);
  }

  @Test
  void aNonAsciiUrlIsSentEncodedAndHiddenInBothForms() {
    reply = new Reply(404, "no hook hunter2%E2%82%AC or hunter2€", null);

    assertUnavailable(
        client(Map.of("url", address("http") + "/hooks?token=hunter2€")), "no hook *** or ***");
    assertThat(requests.get(0).getRequestURI()).hasToString("/hooks?token=hunter2%E2%82%AC");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"", " a", "\na", "%"})
  void aMalformedUrlIsNamedButNotShown(String end) throws Exception {
    var url = address("http") + "/hooks?token=hunter2" + end;
    Files.writeString(folder.resolve("url"), url);

    client(Map.of("url", url));

    assertThat(problems)
        .singleElement()
        .asString()
        .startsWith("config.webhook.url: ")
        .contains("percent-encode")
        .doesNotContain("hunter2");
    var config = ConfigSection.at("config", Map.of("webhook", Map.of("urlFile", "url")), problems);
    assertUnavailable(client(config), "percent-encode");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          splunk | {"text":"Incorrect index","code":7}          | correct the token's settings
          splunk | {"text":"Invalid data channel","code":11}    | correct the token's settings
          simple | {"text":"No data","code":5}                  | set config.webhook.format: splunk
          simple | no_text                                      | set config.webhook.format: slack
          """)
  void aWrongSetUpWithStatus400IsNotTheFaultOfTheAlert(String format, String body, String remedy) {
    reply = new Reply(400, body, null);

    assertUnavailable(client(Map.of("format", format)), body + "); " + remedy);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          validation_exception       | this cluster currently has [1000]/[1000] maximum normal shards open | free shards
          index_closed_exception     | closed                                                 | correct the receiver
          illegal_argument_exception | pipeline with id [alerts] does not exist               | correct the receiver
          document_parsing_exception | failed to parse: Limit of total fields [1000] has been exceeded | correct the receiver
          """)
  void aProblemOfElasticsearchIsNotTheFaultOfTheAlert(String type, String reason, String remedy) {
    reply = elasticError(type, reason);

    assertUnavailable(client(Map.of("format", "ecs")), remedy);
  }

  @ParameterizedTest
  @ValueSource(strings = {"document_parsing_exception", "mapper_parsing_exception"})
  void aValueThatElasticsearchCannotParseRejectsTheAlert(String type) throws Exception {
    reply =
        elasticError(type, "failed to parse field [source.ip] of type [ip] " + "x".repeat(9_000));

    assertThat(post(client(Map.of("format", "ecs"))).orElseThrow()).contains("source.ip");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "The plain HTTP request was sent to HTTPS port", "{\"ok\":false}"})
  void anUnexplainedStatus400RejectsTheAlertOnlyOnRequest(String body) throws Exception {
    reply = new Reply(400, body, null);

    assertUnavailable(client(Map.of()), "set config.webhook.giveUpOnBadRequest: true");
    assertThat(post(client(Map.of("giveUpOnBadRequest", true)))).isPresent();
  }

  @Test
  void aKnownProblemOfTheReceiverNeverRejectsTheAlert() {
    reply = elasticError("validation_exception", "[1000]/[1000] maximum shards open");

    assertUnavailable(client(Map.of("giveUpOnBadRequest", true)), "free shards");
  }

  private static Reply elasticError(String type, String reason) {
    var body = "{\"error\":{\"root_cause\":[{\"type\":\"%s\",\"reason\":\"%s\"}]},\"status\":400}";
    return new Reply(400, body.formatted(type, reason), null);
  }

  @Test
  void aRequestAsksForNoUpgradeOfTheProtocol() throws Exception {
    post(client(Map.of()));

    assertThat(requests.get(0).getRequestHeaders().getFirst("Upgrade")).isNull();
  }

  @Test
  void splunkGetsAChannelAndMayRejectAnEvent() throws Exception {
    reply = new Reply(400, "{\"text\":\"Invalid data format\",\"code\":6}", null);

    var rejection = post(client(Map.of("format", "splunk")));

    assertThat(rejection.orElseThrow()).contains("Invalid data format");
    var channel = requests.get(0).getRequestHeaders().getFirst("X-Splunk-Request-Channel");
    assertThat(UUID.fromString(channel)).hasToString(channel);
  }

  @Test
  void aProxyGetsTheRequestForTheWebhook() throws Exception {
    var url = "http://siem.invalid/alerts";

    assertThat(post(client(Map.of("url", url, "proxy", address("http"))))).isEmpty();

    assertThat(requests.get(0).getRequestURI()).hasToString(url);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"proxy:3128", "http://proxy", "http://a:secret@proxy:1", "http://p:70000"})
  void otherProxiesAreAProblemWithTheRemedy(String proxy) {
    client(Map.of("proxy", proxy));

    assertThat(problems)
        .containsExactly(
            "config.webhook.proxy: must have the form http://proxy.example:3128, without user and"
                + " password");
  }

  @Test
  @Tag("slow")
  void aPrivateAuthorityIsTrustedAsSoonAsItsFileIsCorrect() throws Exception {
    var certificate = listenWithTls();
    var url = address("https");
    var client = client(Map.of("url", url, "certificateFiles", List.of("ca.crt")));

    assertUnavailable(client(Map.of("url", url)), "config.webhook.trustedCertificates");
    Files.writeString(folder.resolve("ca.crt"), "");
    assertUnavailable(client, "must refer to certificates in PEM format");
    Files.writeString(folder.resolve("ca.crt"), certificate);

    assertThat(post(client)).isEmpty();
    assertThat(requests).hasSize(1);
  }

  /** Replaces the receiver, and returns its certificate. */
  private String listenWithTls() throws Exception {
    var password = "changeit".toCharArray();
    var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
    command.addAll(
        List.of(
            ("-genkeypair -alias a -dname CN=a -keyalg EC -ext san=ip:127.0.0.1 -keystore keys.p12"
                    + " -storepass changeit")
                .split(" ")));
    assertThat(new ProcessBuilder(command).directory(folder.toFile()).start().waitFor()).isZero();
    var store = KeyStore.getInstance(folder.resolve("keys.p12").toFile(), password);
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, password);
    var context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    var server = HttpsServer.create(LOOPBACK, 0);
    server.setHttpsConfigurator(new HttpsConfigurator(context));
    stop();
    listen(server);
    return "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
        .formatted(Base64.getMimeEncoder().encodeToString(store.getCertificate("a").getEncoded()));
  }

  private void listen(HttpServer server) {
    receiver = server;
    receiver.createContext("/", this::receive);
    receiver.start();
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      requests.add(exchange);
      exchange.getRequestBody().readAllBytes();
      if (reply.retryAfter != null) {
        exchange.getResponseHeaders().set("Retry-After", reply.retryAfter);
      }
      exchange.sendResponseHeaders(reply.status, 0);
      exchange.getResponseBody().write(reply.body.getBytes(UTF_8));
    }
  }

  private String address(String scheme) {
    return scheme + "://127.0.0.1:" + receiver.getAddress().getPort();
  }

  private WebhookClient client(Map<String, Object> settings) {
    var webhook = new HashMap<String, Object>(settings);
    webhook.putIfAbsent("url", address("http") + "/hooks/T0/B0?token=abcdef");
    webhook.put("timeout", "1m");
    return client(ConfigSection.at("config", Map.of("webhook", webhook), problems));
  }

  private WebhookClient client(ConfigSection config) {
    return new WebhookClient(
        AlerterSettings.of(config).webhook().orElseThrow(),
        folder,
        TestStageSettings.CLOCK,
        () -> nanos);
  }

  private static Optional<String> post(WebhookClient client) throws Exception {
    return client.post("id", Json.object().put("client", "10.9.8.7"));
  }

  private static void assertUnavailable(WebhookClient client, String message) {
    assertThatThrownBy(() -> post(client))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContaining(message)
        .extracting(Throwables::getStackTrace)
        .asString()
        .doesNotContain("hunter2");
  }
}
