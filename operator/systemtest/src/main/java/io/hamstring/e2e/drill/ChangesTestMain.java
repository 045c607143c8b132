package io.hamstring.e2e.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.contract.names.WorkerPodConstants;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The programs that the tests on a cluster run in pods, with the samples' image. */
@Command(name = "changes-test")
public final class ChangesTestMain {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path CONTROL = Path.of("/control");
  private static final Path SPIKE = CONTROL.resolve("spike");
  private static final Duration SLOW_REQUEST = Duration.ofSeconds(8);

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new ChangesTestMain()).execute(arguments));
  }

  /** Runs {@link NumberedTraffic} with the folder {@code /control}. */
  @Command
  void traffic(@Parameters String bootstrapServers) throws IOException, InterruptedException {
    try (var traffic = new NumberedTraffic(bootstrapServers, CONTROL)) {
      traffic.run(System.out);
    }
  }

  /** Runs a schema registry on the loopback interface that has only this Avro schema, with ID 1. */
  @Command
  void registry(@Parameters int port, @Parameters String schema)
      throws IOException, InterruptedException {
    var body = JSON.writeValueAsBytes(JSON.createObjectNode().put("id", 1).put("schema", schema));
    var server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    Thread.currentThread().join();
  }

  /** Keeps one core busy until this process is stopped. */
  @Command
  void spin() {
    while (!Thread.interrupted()) {
      Thread.onSpinWait();
    }
  }

  /**
   * Runs a sidecar that copies records, but rejects those whose value contains the {@code rejected}
   * pattern. If the file {@code /control/spike} exists, the next request deletes it and allocates
   * 300 MiB. A request whose JSON contains the {@code slow} pattern takes eight seconds.
   */
  @Command
  void sidecar(@Parameters Pattern rejected, @Option(names = "--slow") Pattern slow)
      throws IOException, InterruptedException {
    System.setProperty("sun.net.httpserver.nodelay", "true");
    int port = Integer.parseInt(System.getenv(WorkerPodConstants.SIDECAR_PORT_VARIABLE));
    var server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            if (Files.exists(SPIKE) && Files.deleteIfExists(SPIKE)) {
              Arrays.fill(new byte[300 << 20], (byte) 1);
            }
            var request = JSON.readTree(exchange.getRequestBody());
            if (slow != null && slow.matcher(request.toString()).find()) {
              LockSupport.parkNanos(SLOW_REQUEST.toNanos());
            }
            var body = JSON.writeValueAsBytes(answer(request, rejected));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    if (slow != null) {
      // Use a thread per request, so that a request that the worker has abandoned does not delay
      // the next one.
      server.setExecutor(task -> new Thread(task).start());
    }
    server.start();
    Thread.currentThread().join();
  }

  private static JsonNode answer(JsonNode request, Pattern rejected) {
    var answer = JSON.createObjectNode().put("requestId", request.path("requestId").asText());
    var outputs = answer.putArray("outputs");
    var rejections = answer.putArray("rejections");
    for (var record : request.path("records")) {
      if (rejected.matcher(record.path("value").toString()).find()) {
        rejections.addObject().put("reason", "the test rejects it").set("id", record.get("id"));
      } else {
        var output = outputs.addObject();
        output.set("value", record.get("value"));
        output.putArray("sources").add(record.get("id"));
      }
    }
    return answer;
  }
}
