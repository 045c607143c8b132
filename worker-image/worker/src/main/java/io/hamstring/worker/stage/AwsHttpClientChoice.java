package io.hamstring.worker.stage;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Lets a stage's AWS SDK use the HTTP client that the stage brings. The IAM login adds a second
 * client to the class path, and older SDKs refuse to choose between two.
 */
public final class AwsHttpClientChoice {

  private static final String SERVICES =
      "META-INF/services/software.amazon.awssdk.http.SdkHttpService";
  private static final String PROPERTY = "software.amazon.awssdk.http.service.impl";
  private static final String VARIABLE = "SYNC_HTTP_SERVICE_IMPL";

  private AwsHttpClientChoice() {}

  /**
   * Selects the stage's HTTP client if it has exactly one, unless the user has configured one.
   * Loads no AWS class.
   */
  public static void apply(Map<String, String> variables) {
    try {
      var clients = clientsOfTheStage();
      if (clients.size() == 1 && !variables.containsKey(VARIABLE)) {
        System.getProperties().putIfAbsent(PROPERTY, clients.iterator().next());
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read " + SERVICES + " on the class path", unreadable);
    }
  }

  private static Set<String> clientsOfTheStage() throws IOException {
    var clients = new HashSet<String>();
    var files = Collections.list(ClassLoader.getSystemResources(SERVICES));
    // Skip the last file, which belongs to the IAM login's client.
    for (int index = 0; index < files.size() - 1; index++) {
      try (var file = files.get(index).openStream()) {
        new String(file.readAllBytes(), UTF_8)
            .lines()
            .map(line -> line.replaceFirst("#.*", "").strip())
            .filter(name -> !name.isEmpty())
            .forEach(clients::add);
      }
    }
    return clients;
  }
}
