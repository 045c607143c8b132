package io.hamstring.operator.controller;

import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Runs the operator of the image once with a pipeline, so that the build of the image learns which
 * classes the operator loads at the start. The arguments are the operator's command.
 */
public final class ImageTraining {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Long enough to poll Kafka and to update the status. */
  private static final Duration RUN_TIME = Duration.ofSeconds(5);

  private ImageTraining() {}

  public static void main(String[] command) throws Exception {
    var folder = Files.createTempDirectory("training");
    try (var api = new MockApiServer();
        var broker = BrokerProcess.start(BrokerOptions.withDefaults(folder.resolve("broker")))) {
      api.apply(
          "training",
          """
          kafka: {bootstrapServers: "%s"}
          stages: [{name: alerter, type: alerter, inputs: {topics: [in]}}]
          """
              .formatted(broker.bootstrapServers()));
      var builder = new ProcessBuilder(command).inheritIO();
      builder
          .environment()
          .putAll(
              Map.of(
                  "KUBERNETES_MASTER",
                  api.client.getMasterUrl().toString(),
                  "KUBECONFIG",
                  folder.resolve("none").toString(),
                  "HAMSTRING_WATCH_NAMESPACES",
                  MockApiServer.NAMESPACE,
                  "HAMSTRING_WORKER_IMAGE",
                  "hamstring-worker:training",
                  "HAMSTRING_LEADER_ELECTION",
                  "off",
                  "HAMSTRING_HTTP_PORT",
                  "0"));
      var operator = builder.start();
      try {
        await()
            .atMost(TIMEOUT)
            .failFast("the operator ended", () -> !operator.isAlive())
            .until(() -> api.pipeline("training").getStatus() != null);
        operator.waitFor(RUN_TIME.toSeconds(), TimeUnit.SECONDS);
      } finally {
        operator.destroy();
        operator.waitFor();
      }
    }
  }
}
