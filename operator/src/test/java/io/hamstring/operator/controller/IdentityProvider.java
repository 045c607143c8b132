package io.hamstring.operator.controller;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerSecurity;
import io.hamstring.broker.BrokerSecurity.Sasl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * An OAuth token endpoint with the habits of large providers: it URL-decodes the client secret, and
 * names the client in the {@code azp} claim. The scope selects the kind of token: {@code opaque}
 * returns one that is no JWT, and any other scope becomes the token's audience.
 */
final class IdentityProvider implements AutoCloseable {

  static final String SECRET = "aB3+x9/Qz=";

  private static final String ALLOWED = "org.apache.kafka.sasl.oauthbearer.allowed.";
  private static final byte[] SIGNING_KEY = "0123456789abcdef".repeat(2).getBytes(UTF_8);

  private final HttpServer server;

  /** Starts the endpoint, and allows the clients of this JVM to use it. */
  IdentityProvider() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/token", IdentityProvider::respond);
    server.start();
    System.setProperty(ALLOWED + "urls", url());
  }

  String url() {
    return "http://127.0.0.1:%d/token".formatted(server.getAddress().getPort());
  }

  /** A broker that accepts this provider's tokens for the audience {@code kafka}. */
  static BrokerOptions broker(Path folder) throws IOException {
    var keys = Files.createDirectories(folder).resolve("keys.json");
    Files.writeString(
        keys, "{\"keys\": [{\"kty\": \"oct\", \"k\": \"%s\"}]}".formatted(base64(SIGNING_KEY)));
    var options = BrokerOptions.forTests(folder);
    var jvm = new ArrayList<>(options.jvmOptions());
    jvm.add("-D" + ALLOWED + "urls=" + keys.toUri());
    jvm.add("-D" + ALLOWED + "files=" + keys);
    var sasl = "listener.name.clients.oauthbearer.sasl.";
    return options
        .withJvmOptions(jvm)
        .with(BrokerSecurity.NONE.with(Sasl.OAUTHBEARER, Map.of()))
        .with(
            sasl + "server.callback.handler.class",
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler")
        .with(sasl + "oauthbearer.jwks.endpoint.url", keys.toUri().toString())
        .with(sasl + "oauthbearer.sub.claim.name", "azp")
        .with(sasl + "oauthbearer.expected.issuer", "provider")
        .with(sasl + "oauthbearer.expected.audience", "kafka");
  }

  private static void respond(HttpExchange request) throws IOException {
    try (request) {
      var basic = request.getRequestHeaders().getFirst("Authorization").split(" ")[1];
      var secret = new String(Base64.getDecoder().decode(basic), UTF_8).split(":")[1];
      var scope = new String(request.getRequestBody().readAllBytes(), UTF_8).split("scope=")[1];
      boolean isKnown = URLDecoder.decode(secret, UTF_8).equals(SECRET);
      var body =
          isKnown
              ? "{\"access_token\": \"%s\"}".formatted(token(scope))
              : "{\"error\": \"invalid_client\"}";
      request.sendResponseHeaders(isKnown ? 200 : 401, body.length());
      request.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  private static String token(String scope) throws IOException {
    if (scope.equals("opaque")) {
      return "2YotnFZFEjr1zCsicMWpAA";
    }
    long now = Instant.now().getEpochSecond();
    var claims =
        "{\"azp\": \"dns\", \"iss\": \"provider\", \"aud\": \"%s\", \"iat\": %d, \"exp\": %d}"
            .formatted(scope, now, now + 3600);
    var signed =
        base64("{\"alg\": \"HS256\"}".getBytes(UTF_8)) + "." + base64(claims.getBytes(UTF_8));
    try {
      var mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(SIGNING_KEY, mac.getAlgorithm()));
      return signed + "." + base64(mac.doFinal(signed.getBytes(UTF_8)));
    } catch (GeneralSecurityException unsupported) {
      throw new IOException("cannot sign a token", unsupported);
    }
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  @Override
  public void close() {
    System.clearProperty(ALLOWED + "urls");
    server.stop(0);
  }
}
