package io.hamstring.cli.cluster;

import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the cluster as kubectl does, but never falls back to a default address. */
final class Kubeconfig {

  private static final String NO_SERVER = "http://none.invalid/";

  private static final String LOCAL_RUN =
      "For a local run, copy the 'status' line from the output of 'hamstring run'";

  private Kubeconfig() {}

  /**
   * Reads the settings of a client.
   *
   * @param file the file that the user has named, or null
   * @param context the context that the user has named, or null
   * @param messages where a login plugin talks to the user
   * @throws IOException if they name no server; the message has the remedy
   */
  static Config read(Path file, String context, Map<String, String> variables, Redirect messages)
      throws IOException {
    var candidates = file == null ? defaultFiles(variables) : List.of(file);
    var names = String.join(", ", candidates.stream().map(Path::toString).toList());
    var files = new LinkedHashMap<Path, io.fabric8.kubernetes.api.model.Config>();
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
    // The client would use the current context instead of an unknown one.
    var chosen = find(files.values(), context);
    if (context != null && chosen.isEmpty()) {
      throw new IOException(
          ("%s has no context '%s'; run 'kubectl config get-contexts' to list the available"
                  + " contexts")
              .formatted(names, context));
    }
    if (chosen.isPresent() && chosen.get().getContext() != null) {
      logIn(files, chosen.get().getContext().getUser(), messages);
    }
    var config = Config.empty();
    config.setMasterUrl(NO_SERVER);
    KubeConfigUtils.merge(
        config, context, files.values().toArray(io.fabric8.kubernetes.api.model.Config[]::new));
    if (config.getMasterUrl() == null || config.getMasterUrl().equals(NO_SERVER)) {
      throw new IOException(
          "%s has no current context with a server; choose one with --context. %s"
              .formatted(names, LOCAL_RUN));
    }
    return config;
  }

  /** Of several files, the first one that sets something wins. */
  private static Optional<NamedContext> find(
      Collection<io.fabric8.kubernetes.api.model.Config> files, String context) {
    return Stream.concat(Stream.of(context), files.stream().map(one -> one.getCurrentContext()))
        .filter(name -> name != null && !name.isEmpty())
        .findFirst()
        .flatMap(
            name ->
                files.stream()
                    .flatMap(one -> one.getContexts().stream())
                    .filter(named -> name.equals(named.getName()))
                    .findFirst());
  }

  private static void logIn(
      Map<Path, io.fabric8.kubernetes.api.model.Config> files, String name, Redirect messages)
      throws IOException {
    for (var file : files.entrySet()) {
      for (var user : file.getValue().getUsers()) {
        if (Objects.equals(name, user.getName()) && user.getUser() != null) {
          new Login(file.getKey().toAbsolutePath().getParent(), messages).resolve(user.getUser());
          return;
        }
      }
    }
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

  private static io.fabric8.kubernetes.api.model.Config parse(Path file) throws IOException {
    try {
      var config = KubeConfigUtils.parseConfig(file.toFile());
      // kubectl writes null for an empty list.
      config.setClusters(Objects.requireNonNullElse(config.getClusters(), List.of()));
      config.setContexts(Objects.requireNonNullElse(config.getContexts(), List.of()));
      config.setUsers(Objects.requireNonNullElse(config.getUsers(), List.of()));
      return config;
    } catch (RuntimeException invalid) {
      // The parser's message can quote a token.
      throw new IOException(
          file + " is not a readable kubeconfig; run 'kubectl config view' to see the error",
          invalid);
    }
  }
}
