package io.hamstring.e2e.soak;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.operator.spec.Mappers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;

/** The pod of the operator or of a worker, which must last for the whole run. */
record WatchedPod(String name, Pod pod) {

  private static final ObjectMapper JSON = Mappers.acrossReleases().build();
  private static final int TIMEOUT_MILLIS = 30_000;

  /** Finds the first pod whose name begins with {@code prefix} and {@code name}. */
  static WatchedPod find(KubernetesClient client, String prefix, String name) {
    return client.pods().inAnyNamespace().list().getItems().stream()
        .filter(pod -> pod.getMetadata().getName().startsWith(prefix + "-" + name))
        .map(pod -> new WatchedPod(name, pod))
        .findFirst()
        .orElseThrow();
  }

  WorkerReport report() {
    try {
      return JSON.readValue(get("/report"), WorkerReport.class);
    } catch (IOException failed) {
      throw new UncheckedIOException(name + " has no report", failed);
    }
  }

  long metricSeries() throws IOException {
    return get("/metrics").lines().filter(line -> !line.startsWith("#")).count();
  }

  private String get(String path) throws IOException {
    var connection =
        URI.create("http://" + pod.getStatus().getPodIP() + ":8080" + path)
            .toURL()
            .openConnection();
    connection.setReadTimeout(TIMEOUT_MILLIS);
    try (var answer = connection.getInputStream()) {
      return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
