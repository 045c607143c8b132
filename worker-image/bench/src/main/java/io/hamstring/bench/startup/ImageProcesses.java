package io.hamstring.bench.startup;

import io.hamstring.broker.WorkerLauncher;
import io.hamstring.support.HttpClients;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** Starts the programs of the images, and a JVM that only runs a Kafka consumer. */
final class ImageProcesses {

  private final Path root;
  private final Path folder;
  private final String brokers;
  private final HttpClient http = HttpClients.newBuilder().build();

  /**
   * @param root folder of the project
   * @param folder for logs and data
   */
  ImageProcesses(Path root, Path folder, String brokers) {
    this.root = root;
    this.folder = folder;
    this.brokers = brokers;
  }

  /** Starts a {@link MinimalConsumer}. It is ready when it has partitions. */
  PinnedProcess minimalConsumer(String name, String topic) throws IOException {
    var log = folder.resolve(name + "-bare.log");
    var libraries = root.resolve("worker-image/worker/target/image/app/libs");
    var path =
        new ArrayList<>(List.of(root.resolve("worker-image/bench/target/classes").toString()));
    try (var jars = Files.list(libraries)) {
      jars.map(Path::toString)
          .filter(ImageProcesses::isNeededByConsumer)
          .sorted()
          .forEach(path::add);
    }
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var command =
        List.of(
            java,
            // As in the image. These counters cost CPU time in an idle JVM.
            "-XX:-UsePerfData",
            "-cp",
            String.join(":", path),
            MinimalConsumer.class.getName(),
            brokers,
            name + "-bare",
            topic);
    return PinnedProcess.start(
        folder, Map.of(), log, command, () -> Files.readString(log).contains("assigned"));
  }

  /** Whether the jar is kafka-clients or one that it needs. */
  private static boolean isNeededByConsumer(String jar) {
    return Stream.of("kafka-clients", "slf4j-api").anyMatch(jar::contains);
  }

  /**
   * Starts a worker that writes to the topic {@code out}.
   *
   * @param type of its stage
   * @param reader type of the stage that reads its output
   */
  PinnedProcess worker(String name, String type, String reader, String topic) throws IOException {
    var state = Files.createDirectory(folder.resolve(name));
    var port = WorkerLauncher.freePort();
    Files.writeString(
        state.resolve("config.yaml"),
        """
        environment: {kafka_bootstrap_servers: "%s"}
        pipeline:
          namespace: default
          name: started
          stage:
            name: %s
            type: %s
            group: %s-worker
            inputs: [%s]
            outputs: [{topic: out, to: %s}]
        """
            .formatted(brokers, type, type, name, topic, reader));
    var environment =
        Map.of(
            "HAMSTRING_CONFIG", state.resolve("config.yaml").toString(),
            "HAMSTRING_STATE_DIR", state.toString(),
            "HAMSTRING_POD_NAME", name,
            "HAMSTRING_HTTP_PORT", Integer.toString(port));
    var ready = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/readyz")).build();
    return startImage(
        "worker-image/worker", environment, state.resolve("worker.log"), () -> isReady(ready));
  }

  private boolean isReady(HttpRequest request) throws IOException, InterruptedException {
    try {
      return http.send(request, BodyHandlers.discarding()).statusCode() == 200;
    } catch (ConnectException notYet) {
      return false;
    }
  }

  /** Starts the program of a module's image. */
  PinnedProcess startImage(
      String module, Map<String, String> environment, Path log, Callable<Boolean> isReady)
      throws IOException {
    var image = root.resolve(module).resolve("target/image");
    var java = image.resolve("root/opt/java/bin/java").toString();
    return PinnedProcess.start(
        image.resolve("app"), environment, log, List.of(java, "@java.args"), isReady);
  }
}
