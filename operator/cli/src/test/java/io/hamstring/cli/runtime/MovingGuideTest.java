package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import io.hamstring.cli.traffic.DnsTraffic;
import io.hamstring.operator.ConvertConfigCommand;
import io.hamstring.stage.StageTestDriver;
import io.hamstring.support.BuiltInStageProvider;
import io.hamstring.support.Json;
import io.hamstring.support.StageEnvironment;
import io.hamstring.support.WritableMonitoringTopics;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows {@code docs/convert.md} to its end, and runs the stages of the resulting pipeline. */
class MovingGuideTest {

  private static final Path SAMPLE = Path.of("../../samples/dns-pipeline.yaml");
  private static final String MORE_RULES = "# more rules";
  private static final DnsTraffic TRAFFIC = new DnsTraffic(1);
  private static final List<String> LOG =
      TRAFFIC.lines(true).limit(3_000).map(line -> new String(line, UTF_8)).toList();

  @TempDir private Path folder;
  private List<String> notes;

  @Test
  void theLastStepFindsWhatTheSampleFinds() throws Exception {
    var tunnels =
        TRAFFIC.planted().entrySet().stream()
            .filter(client -> client.getValue().matches(".*(iodine|dnscat2).*"))
            .map(Map.Entry::getKey)
            .toList();
    var pipeline = convert(MORE_RULES, "");
    assertThat(reportedClients(pipeline, LOG)).doesNotContainAnyElementsOf(tunnels);

    finishTheMove();

    assertThat(reportedClients(pipeline, LOG))
        .containsAll(tunnels)
        .isEqualTo(reportedClients(SAMPLE, LOG));
    assertThat(notes.get(0))
        .contains("filter out most DNS tunnels", "failed queries", "plain Zeek");
    assertThat(pipeline).content().contains("lookBackLines: 0").doesNotContain("keyBy", "#");
  }

  @Test
  void theLastStepAdmitsPlainZeek() throws Exception {
    var zeek =
        Files.readAllLines(
            Path.of(
                "../../worker-image/dns-stages/src/test/resources/dns-inputs-2/control-dga.json"));
    var pipeline = convert(MORE_RULES, "");
    assertThat(reportedClients(pipeline, zeek)).isEmpty();

    finishTheMove();

    assertThat(reportedClients(pipeline, zeek)).containsExactly("10.9.8.7");
  }

  @Test
  void aUsersOwnRuleStaysAndIsNamed() throws Exception {
    var pipeline = convert(MORE_RULES, "- [dns_server_ip, ListItem, [10.10.0.53]]");

    finishTheMove();

    // The clients with IPv6 ask another server.
    assertThat(reportedClients(pipeline, LOG))
        .containsExactlyInAnyOrderElementsOf(
            reportedClients(SAMPLE, LOG).stream().filter(client -> !client.contains(":")).toList());
    assertThat(notes.get(1)).contains("Your custom rules", "dns_server_ip is 10.10.0.53");
  }

  @Test
  void anInspectorOfTimeSeriesKeepsItsLookBack() throws Exception {
    var pipeline = convert("NoInspector", "StreamADInspector, time_type: s");

    finishTheMove();

    assertThat(pipeline).content().contains("StreamADInspector").doesNotContain("lookBackLines");
  }

  private Path convert(String text, String replacement) throws Exception {
    var config = Files.readString(Path.of("src/test/resources/hamstring-config.yaml"));
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    int status =
        ConvertConfigCommand.run(
            new String[] {"convert", "-", "dns", "security"},
            new ByteArrayInputStream(config.replace(text, replacement).getBytes(UTF_8)),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8));
    notes = err.toString(UTF_8).lines().toList();
    assertThat(status).as("%s", notes).isZero();
    return Files.write(folder.resolve("pipeline.yaml"), out.toByteArray());
  }

  private void finishTheMove() throws Exception {
    var command =
        Files.readAllLines(Path.of("../docs/convert.md")).stream()
            .filter(line -> line.strip().startsWith("sed -i"))
            .findFirst()
            .orElseThrow();
    assertThat(new ProcessBuilder("sh", "-c", command).directory(folder.toFile()).start().waitFor())
        .isZero();
  }

  private static Set<String> reportedClients(Path pipeline, List<String> log) throws Exception {
    var environment =
        new StageEnvironment(Clock.systemUTC(), Path.of(""), new WritableMonitoringTopics(null));
    var topics = new HashMap<>(Map.of("hamstring_input-dns", log));
    for (var resolved : PipelineFile.read(pipeline).resolve().stages()) {
      var stage = resolved.settings().stage();
      var provider = BuiltInStageProvider.of(stage.type(), MovingGuideTest.class.getClassLoader());
      var driver =
          StageTestDriver.ofBatches(provider.create(stage, environment)).withoutRepetition();
      var input =
          stage.inputs().stream()
              .flatMap(topic -> topics.getOrDefault(topic, List.of()).stream())
              .toList();
      for (var batch : Lists.partition(input, 500)) {
        for (var output : driver.process(batch.toArray(String[]::new)).outputs()) {
          topics
              .computeIfAbsent(output.topic(), topic -> new ArrayList<>())
              .add(new String(output.value(), UTF_8));
        }
      }
    }
    return topics.getOrDefault("hamstring_alerts", List.of()).stream()
        .map(alert -> Json.line(alert).orElseThrow())
        .map(alert -> alert.get(alert.has("client") ? "client" : "src_ip").asText())
        .collect(Collectors.toSet());
  }
}
