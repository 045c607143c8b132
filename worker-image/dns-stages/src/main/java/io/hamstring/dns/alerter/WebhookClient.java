package io.hamstring.dns.alerter;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.dns.alerter.AlerterSettings.Webhook;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.support.HttpSender;
import io.hamstring.support.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Posts alerts to a webhook. The header {@code Idempotency-Key} holds the alert's id, because an
 * alert may be posted again after a crash. Thread-safe.
 */
final class WebhookClient {

  private final Webhook webhook;
  private final Path secretsFolder;
  private final HttpClient http;

  private final Set<String> delivered = latestIds(10_000);

  WebhookClient(Webhook webhook, Path secretsFolder) {
    this.webhook = webhook;
    this.secretsFolder = secretsFolder;
    this.http = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NEVER).build();
  }

  /** A thread-safe set that forgets the oldest id if there are too many. */
  static Set<String> latestIds(int maxSize) {
    return Collections.synchronizedSet(
        Collections.newSetFromMap(
            new LinkedHashMap<>() {
              private static final long serialVersionUID = 1L;

              @Override
              protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
                return size() > maxSize;
              }
            }));
  }

  /**
   * Posts an alert unless this process has already delivered it.
   *
   * @return why the webhook rejects this alert; empty if it accepted the alert
   * @throws ProcessorUnavailableException if the webhook accepts no alerts now
   */
  Optional<String> post(String id, ObjectNode alert)
      throws ProcessorUnavailableException, InterruptedException {
    if (delivered.contains(id)) {
      return Optional.empty();
    }
    var url = webhook.url() == null ? secretUrl() : webhook.url();
    int status = postForStatus(url, id, Json.bytes(webhook.format().of(alert)));
    if (status / 100 == 2) {
      delivered.add(id);
      return Optional.empty();
    }
    return switch (status) {
      case 400, 413, 422 -> Optional.of("the webhook rejected the alert: " + status);
      case 401, 403 ->
          throw unavailable(
              url,
              "refused the credentials with status "
                  + status
                  + "; correct the Secret of config.webhook.authorization",
              null);
      default -> throw unavailable(url, "returned status " + status, null);
    };
  }

  private int postForStatus(URI url, String id, byte[] alert)
      throws ProcessorUnavailableException, InterruptedException {
    var builder =
        HttpRequest.newBuilder(url)
            .header("Content-Type", "application/json")
            .header("Idempotency-Key", id)
            .POST(HttpRequest.BodyPublishers.ofByteArray(alert));
    if (webhook.authorizationFile() != null) {
      builder.header("Authorization", secret(webhook.authorizationFile()));
    }
    try {
      return HttpSender.send(
              http, builder.build(), HttpResponse.BodyHandlers.discarding(), webhook.timeout())
          .statusCode();
    } catch (HttpTimeoutException late) {
      throw unavailable(url, late.getMessage(), late);
    } catch (IOException failure) {
      throw unavailable(url, "cannot be reached: " + failure, failure);
    }
  }

  private URI secretUrl() throws ProcessorUnavailableException {
    try {
      return Webhook.url(secret(webhook.urlFile()));
    } catch (IllegalArgumentException invalid) {
      // The message of the cause would contain the secret.
      throw new ProcessorUnavailableException(
          "the Secret of config.webhook.url does not contain a URL that begins with http:// or"
              + " https://",
          null);
    }
  }

  /** Reads the file for each alert, so a corrected Secret needs no restart. */
  private String secret(String name) throws ProcessorUnavailableException {
    var file = secretsFolder.resolve(name);
    try {
      // Editors often add a newline at the end of a file.
      return Files.readString(file).strip();
    } catch (IOException unreadable) {
      throw new ProcessorUnavailableException(
          "secret file " + file + " cannot be read: " + unreadable.getClass().getSimpleName(),
          unreadable);
    }
  }

  /**
   * The message names only the host, because paths and queries of webhooks often contain secrets.
   */
  private static ProcessorUnavailableException unavailable(
      URI url, String problem, Throwable cause) {
    return new ProcessorUnavailableException(
        "the webhook at " + url.getHost() + " " + problem, cause);
  }
}
