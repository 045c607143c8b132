package io.hamstring.cli.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.hamstring.cli.cluster.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client gets its token before it connects, so a listener that never answers is enough. */
class TokenLoginTest {

  private static final String CLIENT =
      """
      bootstrap.servers=127.0.0.1:%d
      default.api.timeout.ms=100
      security.protocol=SASL_PLAINTEXT
      sasl.mechanism=OAUTHBEARER
      sasl.login.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler
      sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required clientId="a" clientSecret="b";
      sasl.oauthbearer.token.endpoint.url=%s\s
      """;

  @TempDir private Path folder;

  @AfterEach
  void forgetAllowedSources() {
    System.clearProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls");
    System.clearProperty("org.apache.kafka.sasl.oauthbearer.allowed.files");
  }

  @Test
  void theTokenEndpointOfTheUsersFileIsAllowed() throws IOException {
    var issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    issuer.createContext(
        "/token",
        request -> {
          try (request) {
            var body = "{\"access_token\": \"%s\"}".formatted(token()).getBytes(UTF_8);
            request.sendResponseHeaders(200, body.length);
            request.getResponseBody().write(body);
          }
        });
    issuer.start();
    try {
      assertGetsAsFarAsKafka("http://127.0.0.1:" + issuer.getAddress().getPort() + "/token");
    } finally {
      issuer.stop(0);
    }
  }

  @Test
  void theTokenFileOfTheUsersFileIsAllowed() throws IOException {
    assertGetsAsFarAsKafka("file://" + Files.writeString(folder.resolve("token"), token()));
  }

  private void assertGetsAsFarAsKafka(String url) throws IOException {
    try (var cluster = new TestCluster(folder);
        var kafka = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      cluster.create("shop", "127.0.0.1:" + kafka.getLocalPort());
      var file =
          Files.writeString(folder.resolve("client"), CLIENT.formatted(kafka.getLocalPort(), url));

      var result = cluster.run(StateCommand::new, "shop parse --command-config " + file);

      assertThat(result.exitedWith(1)).contains(kafka.getLocalPort() + " is not responding");
    }
  }

  private static String token() {
    long expiry = Instant.now().getEpochSecond() + 3_600;
    return String.join(
        ".",
        encoded("{\"alg\": \"RS256\"}"),
        encoded("{\"sub\": \"a\", \"exp\": " + expiry + "}"),
        encoded("signature"));
  }

  private static String encoded(String text) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(UTF_8));
  }
}
