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
import java.util.Arrays;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The programs that the tests on a cluster run in pods, with the samples' image. */
@Command(name = "changes-test")
public final class ChangesTestMain {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path CONTROL = Path.of("/control");
  private static final Path SPIKE = CONTROL.resolve("spike");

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

  /** Keeps one core busy until this process is stopped. */
  @Command
  void spin() {
    while (!Thread.interrupted()) {
      Thread.onSpinWait();
    }
  }

  /**
   * A sidecar that copies records, but rejects those whose value contains this pattern. The file
   * {@code /control/spike} makes one request need 300 MiB.
   */
  @Command
  void sidecar(@Parameters Pattern rejected) throws IOException, InterruptedException {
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
            var body =
                JSON.writeValueAsBytes(answer(JSON.readTree(exchange.getRequestBody()), rejected));
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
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
