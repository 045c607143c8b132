package io.hamstring.e2e.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A Prometheus that scrapes targets on this machine every second. */
final class PrometheusProcess implements AutoCloseable {

  private static final Pattern ADDRESS = Pattern.compile("\"Listening on\" address=(\\S+)");

  private final HttpClient http = HttpClient.newHttpClient();
  private final Process process;
  private final Path log;

  private PrometheusProcess(Process process, Path log) {
    this.process = process;
    this.log = log;
  }

  /**
   * Starts Prometheus on a free port.
   *
   * @param folder for its configuration, log and data
   * @param scrapeConfigs the entries of {@code scrape_configs}
   */
  static PrometheusProcess start(Path folder, List<Map<String, Object>> scrapeConfigs)
      throws IOException {
    Files.createDirectories(folder);
    var settings =
        Map.of("global", Map.of("scrape_interval", "1s"), "scrape_configs", scrapeConfigs);
    Files.writeString(folder.resolve("prometheus.yml"), Chart.YAML.writeValueAsString(settings));
    var log = folder.resolve("log");
    var process =
        new ProcessBuilder(
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=127.0.0.1:0")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    var prometheus = new PrometheusProcess(process, log);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> ADDRESS.matcher(Files.readString(log)).find() || !process.isAlive());
    return prometheus;
  }

  /**
   * Returns the labels of each series in the current result of a query.
   *
   * @throws AssertionError if the query fails
   */
  List<JsonNode> query(String expression) {
    try {
      var address = ADDRESS.matcher(Files.readString(log));
      if (!address.find()) {
        throw new AssertionError(Files.readString(log));
      }
      var uri =
          URI.create(
              "http://%s/api/v1/query?query=%s"
                  .formatted(address.group(1), URLEncoder.encode(expression, UTF_8)));
      var response = http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
      if (response.statusCode() != 200) {
        throw new AssertionError(expression + ": " + response.body());
      }
      return Chart.YAML.readTree(response.body()).at("/data/result").findValues("metric");
    } catch (IOException | InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public void close() {
    process.destroy();
    process.onExit().join();
  }
}
