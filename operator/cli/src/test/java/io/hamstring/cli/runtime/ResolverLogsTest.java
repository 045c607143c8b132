package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.hamstring.cli.traffic.CheckedLog;
import io.hamstring.cli.traffic.LogFile;
import io.hamstring.stage.StageTestDriver;
import io.hamstring.support.BuiltInStageProvider;
import io.hamstring.support.Json;
import io.hamstring.support.StageEnvironment;
import io.hamstring.support.WritableMonitoringTopics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the logs of resolvers through the stages of the sample pipeline. */
class ResolverLogsTest {

  private static final Path INPUTS =
      Path.of("../../worker-image/dns-stages/src/test/resources/dns-inputs-3");
  private static final Path PIPELINE = Path.of("../../samples/dns-pipeline.yaml");
  private static final String EXTRA = "\\d+ [\\d.]+/\\d+ ";

  @TempDir private Path folder;

  private PipelineFile pipeline;

  @BeforeEach
  void readPipeline() throws IOException {
    pipeline = PipelineFile.read(PIPELINE);
  }

  @ParameterizedTest
  @CsvSource({
    "dnsmasq-rfc5424.log, dga-detector 10.0.0.21",
    "control-dnsmasq-rsyslog.log, dga-detector 10.0.0.21",
    "dnsmasq-duplicate.log, dga-detector 10.0.0.23; dga-detector 10.0.0.24",
    "dnsmasq-mail-server.log, ''",
    "control-bind-mail-server.log, ''",
    "dnsmasq-aliases.log, ''",
    "dnsmasq-spf.log, ''",
    "control-zeek-spf.json, ''"
  })
  void aLogGivesTheSameFindingsLocallyAndFromKafka(String file, String expected) throws Exception {
    var path = INPUTS.resolve(file);

    assertThat(notes(path)).isEmpty();
    assertThat(findings(lines(path), 2_000)).isEqualTo(expected);
    for (int batchSize : List.of(1, 7, 2_000)) {
      assertThat(findings(Files.readAllLines(path), batchSize)).isEqualTo(expected);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "control-dnsmasq-rsyslog.log, dga-detector 10.0.0.21",
    "dnsmasq-mail-server.log, ''",
    "dnsmasq-aliases.log, ''",
    "dnsmasq-spf.log, ''"
  })
  void repliesFindTheirQueriesWithoutNumbersAndInReverse(String file, String expected)
      throws Exception {
    var lines = new ArrayList<>(Files.readAllLines(INPUTS.resolve(file)));
    var plain = write(String.join("\n", lines).replaceAll(EXTRA, ""));
    Collections.reverse(lines);

    assertThat(findings(lines(plain), 2_000)).isEqualTo(expected);
    assertThat(findings(lines, 2_000)).isEqualTo(expected);
  }

  @Test
  void aFailureGetsTheNameOfItsQuery() throws Exception {
    var log =
        text("control-dnsmasq-rsyslog.log").replaceAll("\\S+ is NXDOMAIN", "error is SERVFAIL");

    assertThat(run("dga-collector", log.lines().limit(3).toList(), 3).get(0).replace("\\", ""))
        .contains("\"uhbqolxf.org\",\"status_code\":\"SERVFAIL\"")
        .doesNotContain("error");
  }

  @Test
  void theLocalRunCompletesADuplicateFromAnotherSubnet() throws Exception {
    var log = text("dnsmasq-duplicate.log").replace("10.0.0.24", "10.0.7.24");
    var otherSubnet = lines(write(log)).stream().filter(line -> line.contains("10.0.7.")).toList();

    assertThat(findings(otherSubnet, 2_000)).isEqualTo("dga-detector 10.0.7.24");
  }

  @Test
  void textsThatAreNoSettingsOrNeverArriveStillShowATunnel() throws Exception {
    var log = text("dnsmasq-spf.log");
    var encoded = log.replaceAll("v=spf1.*", "aGVsbG8gd29ybGQ").lines().toList();
    var unanswered = log.lines().filter(line -> !line.contains(" reply ")).toList();

    assertThat(findings(encoded, 2_000)).isEqualTo("domainator 10.0.0.15");
    assertThat(findings(unanswered, 2_000)).isEqualTo("domainator 10.0.0.15");
  }

  @Test
  void theManualNamesTheRemedyForSpfWithoutAnswers() throws Exception {
    assertThat(findings(lines(INPUTS.resolve("bind-spf.log")), 2_000))
        .isEqualTo("domainator 10.0.0.15");
    assertThat(Files.readString(Path.of("../docs/dns-logs.md")))
        .contains("SPF", "`ignoredDomains`");
  }

  @Test
  void namesThatDnsmasqDidNotPrintAreCounted() throws IOException {
    assertThat(notes(INPUTS.resolve("dnsmasq-unprintable.log")))
        .singleElement()
        .asString()
        .contains("dnsmasq did not log the names of 30 queries", "10.0.0.34")
        .doesNotContain("log-queries");
  }

  @Test
  void repliesWithoutTheirQueriesAreCountedAndNoEvidence() throws Exception {
    var log = text("dnsmasq-mail-server.log").replaceAll(".*query\\[MX].*\n", "");

    assertThat(findings(log.lines().toList(), 2_000)).isEmpty();
    assertThat(notes(write(log))).singleElement().asString().contains("6 of 30", "its query");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          dnsmasq[7]: 5 10.9.8.7/1 query[A] a.de by 10.9.8.7           | dnsmasq
          dnsmasq[7]: [lan] 5 10.9.8.7/1 reply a.de is NXDOMAIN        | dnsmasq
          named[7]: client 10.9.8.7#4711: UDP: query: a.de IN A +E     | BIND
          named[7]: client 10.9.8.7 4711: response: a.de IN A NXDOMAIN | BIND
          unbound: [7:0] reply: 10.9.8.7 a.de. A IN NXDOMAIN           | Unbound
          """)
  void anUnreadableQueryIsNamedInsteadOfTheSettingsOfTheLog(String line, String program)
      throws IOException {
    var path = write("Mar  1 12:00:00 named[7]: running\nMar  1 12:00:00 " + line);

    assertThatThrownBy(() -> notes(path))
        .hasMessageContainingAll("line 2", "of " + program + " in an unknown form")
        .hasMessageNotContainingAny("querylog", "log-queries");
  }

  @ParameterizedTest
  @CsvSource({
    "adguard.log, AdGuard Home",
    "technitium.log, Technitium",
    "gcp.log, Google Cloud DNS"
  })
  void otherJsonIsAnUnknownFormatUntilItHasTheFieldsOfTheManual(String file, String program)
      throws Exception {
    var path = INPUTS.resolveSibling("dns-inputs-4").resolve(file);
    assertThatThrownBy(() -> notes(path))
        .hasMessageContainingAll("has an unknown format: line 1", "config.fields");

    var row =
        Files.readString(Path.of("../docs/dns-logs.md")).split("\n\\| " + program + " \\| `")[1];
    var fields = new YAMLMapper().readTree(row.substring(0, row.indexOf('`')));
    for (var stage : pipeline.object().at("/spec/stages")) {
      if (stage.path("type").asText().matches("logserver|collector")) {
        stage.withObject("/config").set("fields", fields);
      }
    }

    assertThat(notes(path))
        .noneMatch(note -> note.contains("rejected") || note.contains("no readable timestamp"));
    assertThat(findings(run("logserver", lines(path), 2_000), 2_000))
        .isEqualTo("dga-detector 10.9.4.66; domainator 10.9.4.77");
  }

  private static String text(String file) throws IOException {
    return Files.readString(INPUTS.resolve(file));
  }

  private Path write(String log) throws IOException {
    return Files.writeString(folder.resolve("resolver.log"), log);
  }

  private List<String> notes(Path path) throws IOException {
    return CheckedLog.of(path, pipeline.collectorConfigs()).notes();
  }

  private static List<String> lines(Path path) throws IOException {
    try (var lines = LogFile.lines(path)) {
      return lines.map(line -> new String(line, UTF_8)).toList();
    }
  }

  /** Each detector with each client that it reports. */
  private String findings(List<String> lines, int batchSize) throws Exception {
    var batches = run("dga-inspector", run("dga-collector", lines, batchSize), 50);
    Set<String> findings = new TreeSet<>();
    for (var detector : List.of("dga-detector", "domainator")) {
      for (var alert : run("alerter", run(detector, batches, 50), 50)) {
        findings.add(detector + " " + Json.line(alert).orElseThrow().get("client").asText());
      }
    }
    return String.join("; ", findings);
  }

  /** Returns what a stage writes to its first topic. */
  private List<String> run(String name, List<String> values, int batchSize) throws Exception {
    var stage =
        pipeline.resolve().stages().stream()
            .map(each -> each.settings().stage())
            .filter(each -> each.name().equals(name))
            .findFirst()
            .orElseThrow();
    var environment =
        new StageEnvironment(Clock.systemUTC(), Path.of(""), new WritableMonitoringTopics(null));
    var provider = BuiltInStageProvider.of(stage.type(), ResolverLogsTest.class.getClassLoader());
    var driver = StageTestDriver.ofBatches(provider.create(stage, environment)).withoutRepetition();
    var outputs = new ArrayList<String>();
    for (int start = 0; start < values.size(); start += batchSize) {
      var batch = values.subList(start, Math.min(values.size(), start + batchSize));
      driver.process(batch.toArray(String[]::new)).outputs().stream()
          .filter(output -> output.topic().equals(stage.outputs().get(0).topic()))
          .forEach(output -> outputs.add(new String(output.value(), UTF_8)));
    }
    return outputs;
  }
}
