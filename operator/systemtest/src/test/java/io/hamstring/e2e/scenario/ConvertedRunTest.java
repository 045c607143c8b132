package io.hamstring.e2e.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.cli.runtime.LocalRunMain;
import io.hamstring.operator.convert.HamstringConfigConverter;
import io.hamstring.operator.yaml.YamlReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a pipeline that was converted from the configuration that HAMSTRING ships. */
@Tag("slow")
@Tag("nightly")
class ConvertedRunTest {

  private static final Path SHIPPED =
      Path.of("../../operator/src/test/resources/io/hamstring/operator/convert/shipped.yaml");

  @Test
  void convertedPipelineRunsAndDetectsPlantedClients(@TempDir Path folder) throws Exception {
    var config = quick(Files.readString(SHIPPED)).getBytes(UTF_8);
    var document = YamlReader.readConfig("config.yaml", new ByteArrayInputStream(config));
    var pipeline = folder.resolve("pipeline.json");
    Files.writeString(
        pipeline,
        HamstringConfigConverter.convert(document, "security", "dns").resource().toString());
    var report = folder.resolve("report.json");
    var out = new ByteArrayOutputStream();

    int status =
        LocalRunMain.commandLine(new PrintStream(out, true, UTF_8))
            .execute(
                "--once",
                "--records=3000",
                "--report=" + report,
                "--timeout=10m",
                pipeline.toString());

    assertThat(status).as(out.toString(UTF_8)).isZero();
    var read = new ObjectMapper().readTree(report.toFile());
    // HAMSTRING's rules reject the record types and names of tunnels, and a converted pipeline
    // keeps these rules.
    var tunnel = Pattern.compile("iodine|dnscat2|exfiltration base64");
    assertThat(read.get("detection").get("missed"))
        .as(out.toString(UTF_8))
        .allMatch(client -> tunnel.matcher(client.asText()).find());
    for (var stage : read.get("stages")) {
      assertThat(stage.get("in").asLong()).as(stage.get("name").asText()).isPositive();
    }
  }

  /** Waits less for full batches, and lets one detector read from another. */
  private static String quick(String config) {
    return config
        .replaceAll("batch_timeout: 30(\\.0)?", "batch_timeout: 1")
        .replace("partitions: 12", "partitions: 2")
        .replaceFirst("DomainatorAttributor", "DomainatorDetector");
  }
}
