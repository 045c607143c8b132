package io.hamstring.cli.cluster;

import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.Cluster;
import io.fabric8.kubernetes.api.model.Config;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedCluster;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the cluster as kubectl does, but never falls back to a default address. */
final class Kubeconfig {

  private static final String LOCAL_RUN =
      "For a local run, copy the 'status' line from the output of 'hamstring run'";

  /** The remedy for a kubeconfig that works only with kubectl. */
  static final String USE_KUBECTL_PROXY =
      "run 'kubectl proxy', and pass --kubeconfig with a file whose server is the address that it"
          + " prints, as described under Connecting to Kubernetes in the CLI reference";

  private final Map<Path, Config> files = new LinkedHashMap<>();
  private final String names;

  /**
   * A named element of a kubeconfig, and the directory against which its relative paths are
   * resolved.
   */
  private record Entry<T>(T element, Path folder) {}

  private Kubeconfig(List<Path> candidates) throws IOException {
    names = String.join(", ", candidates.stream().map(Path::toString).toList());
    for (var candidate : candidates) {
      if (Files.isRegularFile(candidate)) {
        files.put(candidate, parse(candidate));
      }
    }
    if (files.isEmpty()) {
      throw new IOException(
          "there is no kubeconfig at %s; set KUBECONFIG or --kubeconfig. %s"
              .formatted(names, LOCAL_RUN));
    }
  }

  /**
   * Reads the connection settings from the kubeconfig. A field that affects where requests go, or
   * as which user they run, is either applied or causes an exception.
   *
   * @param file the value of {@code --kubeconfig}, or null
   * @param context the value of {@code --context}, or null
   * @param variables the environment variables
   * @param messages the destination of a credential plugin's stderr
   * @throws IOException if the settings are incomplete or unsupported; the message has the remedy
   */
  static Connection read(
      Path file, String context, Map<String, String> variables, Redirect messages)
      throws IOException {
    return new Kubeconfig(file == null ? defaultFiles(variables) : List.of(file))
        .connection(context, variables, messages);
  }

  static boolean isSet(String text) {
    return text != null && !text.isEmpty();
  }

  private Connection connection(String context, Map<String, String> variables, Redirect messages)
      throws IOException {
    var chosen = contextNamed(context);
    var clusterEntry =
        find(
                "cluster",
                chosen.getContext().getCluster(),
                Config::getClusters,
                NamedCluster::getName)
            .filter(found -> found.element.getCluster() != null)
            .filter(found -> isSet(found.element.getCluster().getServer()))
            .orElseThrow(this::noServer);
    var userEntry =
        find("user", chosen.getContext().getUser(), Config::getUsers, NamedAuthInfo::getName)
            .filter(found -> found.element.getUser() != null)
            .orElseGet(() -> new Entry<>(new NamedAuthInfo("", new AuthInfo()), Path.of("")));
    var cluster = clusterEntry.element.getCluster();
    var configured = userEntry.element.getUser();

    var server = serverOf(cluster, configured);
    var user =
        server.getScheme().equalsIgnoreCase("https") ? configured : impersonationOf(configured);
    boolean withholdsCredentials = !user.equals(configured);
    var proxy = ProxyRoute.to(server, cluster.getProxyUrl(), variables);
    var tlsServerName = Optional.ofNullable(cluster.getTlsServerName()).filter(Kubeconfig::isSet);
    var login = new Login(user, userEntry.folder, cluster, clusterEntry.folder, messages);
    var identity = new IdentityHeaders(user);
    var tls = new ClientTls(cluster, clusterEntry.folder, user, userEntry.folder);

    // Give the fabric8 client only the fields that it handles the same way as kubectl. Reuse the
    // original user entry, because it records which kubeconfig file it came from. The client writes
    // an auth-provider's renewed token to that file.
    var tokenOnly = new AuthInfo();
    tokenOnly.setAuthProvider(user.getAuthProvider());
    userEntry.element.setUser(tokenOnly);
    var addressOnly = new Cluster();
    addressOnly.setServer(server.toString());
    if (!Boolean.TRUE.equals(cluster.getInsecureSkipTlsVerify())) {
      ClientTls.Pem.authorityOf(cluster, clusterEntry.folder)
          .ifPresent(authority -> addressOnly.setCertificateAuthorityData(authority.encoded()));
    }
    clusterEntry.element.setCluster(addressOnly);
    var reduced = new Config();
    reduced.setContexts(List.of(chosen));
    reduced.setClusters(List.of(clusterEntry.element));
    reduced.setUsers(List.of(userEntry.element));
    var config = io.fabric8.kubernetes.client.Config.empty();
    KubeConfigUtils.merge(config, chosen.getName(), reduced);
    if (user.getAuthProvider() == null || isSet(user.getToken())) {
      config.setOauthTokenProvider(login::token);
    }
    var impersonated = Optional.ofNullable(user.getAs()).filter(Kubeconfig::isSet);
    return new Connection(
        config, proxy, tls, identity, tlsServerName, impersonated, withholdsCredentials);
  }

  /** The part of a user that kubectl sends without TLS, which includes no credential. */
  private static AuthInfo impersonationOf(AuthInfo user) {
    var reduced = new AuthInfo();
    reduced.setAs(user.getAs());
    reduced.setAsUid(user.getAsUid());
    reduced.setAsGroups(user.getAsGroups());
    reduced.setAsUserExtra(user.getAsUserExtra());
    return reduced;
  }

  private NamedContext contextNamed(String requested) throws IOException {
    var name =
        Stream.concat(Stream.of(requested), files.values().stream().map(Config::getCurrentContext))
            .filter(Kubeconfig::isSet)
            .findFirst()
            .orElseThrow(this::noServer);
    var context =
        find("context", name, Config::getContexts, NamedContext::getName)
            .orElseThrow(
                () ->
                    new IOException(
                        ("%s has no context '%s'; run 'kubectl config get-contexts' to list the"
                                + " available contexts")
                            .formatted(names, name)))
            .element;
    if (context.getContext() == null) {
      throw noServer();
    }
    return context;
  }

  private IOException noServer() {
    return new IOException(
        "%s has no current context with a server; choose one with --context. %s"
            .formatted(names, LOCAL_RUN));
  }

  /**
   * Finds a cluster, user or context by name. The first file that defines the name takes
   * precedence.
   */
  private <T> Optional<Entry<T>> find(
      String kind, String name, Function<Config, List<T>> list, Function<T, String> nameOf)
      throws IOException {
    for (var file : files.entrySet()) {
      // kubectl writes null for an empty list.
      var found =
          Stream.ofNullable(list.apply(file.getValue()))
              .flatMap(List::stream)
              .filter(element -> Objects.equals(name, nameOf.apply(element)))
              .toList();
      if (found.size() > 1) {
        throw new IOException(
            "%s defines the %s '%s' twice; remove one".formatted(file.getKey(), kind, name));
      }
      if (found.size() == 1) {
        return Optional.of(
            new Entry<>(found.getFirst(), file.getKey().toAbsolutePath().getParent()));
      }
    }
    return Optional.empty();
  }

  /**
   * The API server URI. An address without a scheme defaults to HTTP, or to HTTPS if there are
   * credentials or TLS settings.
   */
  private static URI serverOf(Cluster cluster, AuthInfo user) throws IOException {
    boolean hasTls =
        !user.equals(new AuthInfo())
            || Boolean.TRUE.equals(cluster.getInsecureSkipTlsVerify())
            || isSet(cluster.getCertificateAuthority())
            || isSet(cluster.getCertificateAuthorityData());
    var text = cluster.getServer().strip();
    var invalid = "the kubeconfig's server is not a valid address; write it as https://HOST:PORT";
    URI server;
    try {
      server = new URI(text.contains("://") ? text : (hasTls ? "https://" : "http://") + text);
    } catch (URISyntaxException malformed) {
      throw new IOException(invalid, malformed);
    }
    if (server.getHost() == null || !server.getScheme().matches("(?i)https?")) {
      throw new IOException(invalid);
    }
    if (server.getRawUserInfo() != null) {
      throw new IOException(
          "the kubeconfig's server contains credentials, which is not supported; move them to the"
              + " user's username and password");
    }
    return server;
  }

  private static List<Path> defaultFiles(Map<String, String> variables) {
    var named =
        Stream.of(variables.getOrDefault("KUBECONFIG", "").split(File.pathSeparator))
            .filter(name -> !name.isEmpty())
            .map(Path::of)
            .toList();
    var home = variables.getOrDefault("HOME", System.getProperty("user.home"));
    return named.isEmpty() ? List.of(Path.of(home, ".kube", "config")) : named;
  }

  private static Config parse(Path file) throws IOException {
    try {
      return KubeConfigUtils.parseConfig(file.toFile());
    } catch (RuntimeException invalid) {
      // Omit the parser's message, which can contain a token.
      throw new IOException(
          file + " is not a readable kubeconfig; run 'kubectl config view' to see the error",
          invalid);
    }
  }
}
