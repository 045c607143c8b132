package io.hamstring.cli.cluster;

import static io.hamstring.cli.cluster.Kubeconfig.isSet;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.AuthProviderConfig;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.api.model.NamedExtension;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.hamstring.support.Json;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Gets the credentials of a kubeconfig's user from a token file or a credential plugin, as kubectl
 * does. The fabric8 client is not used for this: it ignores the token file, hides plugin failures,
 * and can renew a token with the credentials of another user.
 */
final class Login {

  private static final String PLUGIN_EXTENSION = "client.authentication.k8s.io/exec";

  private final AuthInfo user;
  private final Path folder;
  private final Redirect messages;

  /**
   * The cluster information passed to the credential plugin; null unless {@code provideClusterInfo}
   * is set.
   */
  private final ObjectNode clusterInfo;

  /**
   * Written after the token, so that another thread that sees the new expiry sees the new token.
   */
  private volatile Instant expiry = Instant.MAX;

  /**
   * Logs in, and stores the token or certificate in {@code user}.
   *
   * @param folder the base directory for relative paths in {@code user}
   * @param messages the destination of the plugin's stderr, which may ask the user to open a login
   *     page
   * @throws IOException if there are no credentials; the message has the remedy
   */
  Login(AuthInfo user, Path folder, Cluster cluster, Path clusterFolder, Redirect messages)
      throws IOException {
    this.user = user;
    this.folder = folder;
    this.messages = messages;
    var plugin = user.getExec();
    clusterInfo =
        plugin != null && Boolean.TRUE.equals(plugin.getProvideClusterInfo())
            ? describe(cluster, clusterFolder)
            : null;
    if (isSet(user.getTokenFile())) {
      user.setToken(readToken(folder.resolve(user.getTokenFile())));
    }
    boolean hasCredentials =
        Stream.of(
                user.getToken(),
                user.getUsername(),
                user.getClientCertificate(),
                user.getClientCertificateData())
            .anyMatch(Kubeconfig::isSet);
    if (plugin != null && !hasCredentials) {
      runPlugin();
    } else if (user.getAuthProvider() != null && !isSet(user.getToken())) {
      requireToken(user.getAuthProvider());
    }
  }

  /** The current token, or null. The plugin runs again when its token has expired. */
  String token() {
    if (Instant.now().isAfter(expiry)) {
      try {
        runPlugin();
      } catch (IOException failed) {
        throw new KubernetesClientException(failed.getMessage(), failed);
      }
    }
    return user.getToken();
  }

  private void runPlugin() throws IOException {
    var credential = run(user.getExec());
    user.setToken(credential.path("token").textValue());
    if (credential.hasNonNull("clientCertificateData")) {
      user.setClientCertificateData(encoded(credential.path("clientCertificateData")));
      user.setClientKeyData(encoded(credential.path("clientKeyData")));
    }
    try {
      expiry = OffsetDateTime.parse(credential.path("expirationTimestamp").asText()).toInstant();
    } catch (DateTimeParseException none) {
      expiry = Instant.MAX;
    }
  }

  /**
   * Fails if an auth-provider has no usable token. The client library uses a stored token, and can
   * renew only OpenID Connect tokens.
   */
  private static void requireToken(AuthProviderConfig provider) throws IOException {
    Map<String, String> settings = Objects.requireNonNullElse(provider.getConfig(), Map.of());
    boolean canRenew = "oidc".equals(provider.getName()) && isSet(settings.get("refresh-token"));
    if (!canRenew && !isSet(settings.get("id-token")) && !isSet(settings.get("access-token"))) {
      throw new IOException(
          ("the kubeconfig's auth-provider '%s' has no token; log in with kubectl, or replace it"
                  + " with a credential plugin (exec)")
              .formatted(provider.getName()));
    }
  }

  private static ObjectNode describe(Cluster cluster, Path folder) throws IOException {
    var info = Json.object().put("server", cluster.getServer());
    if (isSet(cluster.getTlsServerName())) {
      info.put("tls-server-name", cluster.getTlsServerName());
    }
    if (Boolean.TRUE.equals(cluster.getInsecureSkipTlsVerify())) {
      info.put("insecure-skip-tls-verify", true);
    }
    ClientTls.Pem.authorityOf(cluster, folder)
        .ifPresent(authority -> info.put("certificate-authority-data", authority.encoded()));
    if (isSet(cluster.getProxyUrl())) {
      info.put("proxy-url", cluster.getProxyUrl());
    }
    if (Boolean.TRUE.equals(cluster.getDisableCompression())) {
      info.put("disable-compression", true);
    }
    var extension =
        Stream.ofNullable(cluster.getExtensions())
            .flatMap(List::stream)
            .filter(named -> PLUGIN_EXTENSION.equals(named.getName()))
            .findFirst()
            .map(NamedExtension::getExtension);
    return info.set("config", new ObjectMapper().valueToTree(extension.orElse(null)));
  }

  private static String readToken(Path file) throws IOException {
    try {
      return Files.readString(file).strip();
    } catch (IOException unreadable) {
      throw new IOException(
          "cannot read %s; correct the user's tokenFile in the kubeconfig".formatted(file),
          unreadable);
    }
  }

  private JsonNode run(ExecConfig plugin) throws IOException {
    var process = start(plugin);
    var output = process.getInputStream().readAllBytes();
    try {
      if (process.waitFor() != 0) {
        throw new IOException(
            "the credential plugin %s failed with exit code %d; log in to the cluster again"
                .formatted(plugin.getCommand(), process.exitValue()));
      }
    } catch (InterruptedException e) {
      process.destroy();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the login was interrupted");
    }
    return Json.line(output)
        .map(answer -> answer.path("status"))
        .filter(status -> status.hasNonNull("token") || status.hasNonNull("clientCertificateData"))
        .orElseThrow(
            () ->
                new IOException(
                    ("the credential plugin %s returned no ExecCredential with a token or a"
                            + " certificate; test the plugin with 'kubectl version'")
                        .formatted(plugin.getCommand())));
  }

  private Process start(ExecConfig plugin) throws IOException {
    var program = Objects.requireNonNullElse(plugin.getCommand(), "");
    var command = new ArrayList<String>();
    command.add(program.contains("/") ? folder.resolve(program).toString() : program);
    command.addAll(Objects.requireNonNullElse(plugin.getArgs(), List.of()));
    var builder = new ProcessBuilder(command).redirectError(messages);
    boolean isInteractive =
        System.console() != null && !"Never".equals(plugin.getInteractiveMode());
    var request = Json.object().put("apiVersion", plugin.getApiVersion());
    var spec = request.put("kind", "ExecCredential").putObject("spec");
    spec.put("interactive", isInteractive);
    if (clusterInfo != null) {
      spec.set("cluster", clusterInfo);
    }
    builder.environment().put("KUBERNETES_EXEC_INFO", request.toString());
    if (plugin.getEnv() != null) {
      plugin
          .getEnv()
          .forEach(
              variable ->
                  builder
                      .environment()
                      .put(variable.getName(), Objects.toString(variable.getValue(), "")));
    }
    if (isInteractive) {
      builder.redirectInput(Redirect.INHERIT);
    }
    try {
      var process = builder.start();
      process.getOutputStream().close();
      return process;
    } catch (IOException missing) {
      throw new IOException(
          "cannot start the credential plugin '%s'; %s"
              .formatted(program, Objects.toString(plugin.getInstallHint(), "install it")),
          missing);
    }
  }

  private static String encoded(JsonNode pem) {
    return Base64.getEncoder().encodeToString(pem.asText().getBytes(UTF_8));
  }
}
