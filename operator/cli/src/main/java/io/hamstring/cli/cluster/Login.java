package io.hamstring.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.hamstring.support.Json;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/**
 * Gets the credentials of a kubeconfig's user from a token file or a login plugin, as kubectl does.
 * The client library ignores the file, and hides the failures of a plugin.
 *
 * @param folder that of the kubeconfig; relative paths begin there
 * @param messages where the plugin talks to the user, who may have to open a page
 */
record Login(Path folder, Redirect messages) {

  /**
   * Replaces the token file or the plugin of this user by its credentials.
   *
   * @throws IOException if there are none; the message has the remedy
   */
  void resolve(AuthInfo user) throws IOException {
    var plugin = user.getExec();
    user.setExec(null);
    if (isSet(user.getTokenFile())) {
      user.setToken(readToken(folder.resolve(user.getTokenFile())));
    }
    if (plugin == null || isSet(user.getToken())) {
      return;
    }
    var credential = run(plugin);
    user.setToken(credential.path("token").textValue());
    if (credential.hasNonNull("clientCertificateData")) {
      user.setClientCertificateData(encoded(credential.path("clientCertificateData")));
      user.setClientKeyData(encoded(credential.path("clientKeyData")));
    }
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
    request.put("kind", "ExecCredential").putObject("spec").put("interactive", isInteractive);
    builder.environment().put("KUBERNETES_EXEC_INFO", request.toString());
    if (plugin.getEnv() != null) {
      plugin
          .getEnv()
          .forEach(
              each ->
                  builder.environment().put(each.getName(), Objects.toString(each.getValue(), "")));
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

  private static boolean isSet(String text) {
    return text != null && !text.isEmpty();
  }
}
