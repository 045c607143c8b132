package io.hamstring.e2e.managed;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands in for AWS STS: it exchanges the token of a trusted ServiceAccount for dummy keys. */
final class TokenService implements AutoCloseable {

  static final String KEYS =
      """
      <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
        <AccessKeyId>%s</AccessKeyId><SecretAccessKey>%s</SecretAccessKey>
        <SessionToken>dummy/token=</SessionToken><Expiration>%s</Expiration>
      </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
      """;
  private static final String DENIAL =
      "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>";

  final Set<String> trustedAccounts = ConcurrentHashMap.newKeySet();

  /** The ServiceAccount of each request that got keys. */
  final List<String> served = new CopyOnWriteArrayList<>();

  private final HttpServer server;

  TokenService() throws IOException {
    server = HttpServer.create(new InetSocketAddress(IsolatedCluster.NODE, 0), 0);
    server.createContext("/", this::respond);
    server.start();
  }

  /** What EKS adds to a pod whose ServiceAccount has a role, as YAML under these three names. */
  String podSettings(String env, String volumes, String mounts) {
    return """
        %s: [{name: AWS_EC2_METADATA_DISABLED, value: "true"}, {name: AWS_REGION, value: us-east-2},
          {name: AWS_ENDPOINT_URL_STS, value: "http://%s:%d"}, {name: AWS_WEB_IDENTITY_TOKEN_FILE, value: /aws/token},
          {name: AWS_ROLE_ARN, value: "arn:aws:iam::111122223333:role/dummy"},
          {name: JAVA_TOOL_OPTIONS, value: "-Xlog:class+load::none -XX:TieredStopAtLevel=1"}],
        %s: [{name: aws, projected: {sources: [{serviceAccountToken: {audience: sts, path: token}}]}}],
        %s: [{name: aws, mountPath: /aws}]
        """
        .formatted(env, IsolatedCluster.NODE, server.getAddress().getPort(), volumes, mounts)
        .replace('\n', ' ');
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      var form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      var claims =
          Base64.getUrlDecoder().decode(form.split("WebIdentityToken=")[1].split("\\.")[1]);
      var account =
          new ObjectMapper().readTree(claims).at("/kubernetes.io/serviceaccount/name").asText();
      boolean isTrusted = trustedAccounts.contains(account);
      if (isTrusted) {
        served.add(account);
      }
      var keys =
          KEYS.formatted(
              account, IamLoginServer.SECRET_KEY, Instant.now().plus(Duration.ofHours(1)));
      var body = (isTrusted ? keys : DENIAL).getBytes(UTF_8);
      exchange.sendResponseHeaders(isTrusted ? 200 : 403, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
