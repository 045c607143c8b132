package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.cli.traffic.LogFile;
import io.hamstring.cli.view.AlertView;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the sample DNS pipeline with real workers, and compares its alerts with the incidents. */
@Tag("kills")
class AlertsAfterKillTest {

  @TempDir private Path folder;

  @Test
  @Tag("nightly")
  void killingTheTunnelDetectorAndTheAlerterChangesNoAlert() throws IOException {
    assertOneAlertPerIncident("--kill=alerter@22", "--kill=domainator@25");
  }

  @Test
  @Tag("nightly")
  void withoutAKillEachIncidentHasOneAlert() throws IOException {
    assertOneAlertPerIncident();
  }

  @ParameterizedTest
  @Tag("nightly")
  @ValueSource(
      strings = {
        "logserver",
        "dga-collector",
        "dga-filter",
        "dga-inspector",
        "dga-detector",
        "domainator",
        "alerter"
      })
  void killingAnyStageChangesNoAlert(String stage) throws IOException {
    assertOneAlertPerIncident("--kill=" + stage + "@25");
  }

  private void assertOneAlertPerIncident(String... kills) throws IOException {
    var log = new SlowTunnelLog();
    var input = Files.write(folder.resolve("dns.json"), log.lines());
    var output = folder.resolve("output");
    var arguments = new ArrayList<>(List.of(kills));
    arguments.addAll(List.of("--once", "--timeout=10m", "--input=" + input, "--output=" + output));
    var printed = new ByteArrayOutputStream();

    int code =
        LocalRunMain.commandLine(new PrintStream(printed, true, UTF_8))
            .execute(arguments.toArray(String[]::new));

    var text = printed.toString(UTF_8);
    assertThat(code).as(text).isZero();
    var incidentById = new HashMap<String, String>();
    var updates = new ArrayList<String>();
    try (var records = LogFile.records(output.resolve("hamstring_alerts.jsonl"), "alerts")) {
      for (var record : records.toList()) {
        var alert = AlertView.of(record.value()).orElseThrow();
        incidentById.put(alert.id(), alert.client() + " " + alert.json().get("detector").asText());
        updates.add(alert.id() + " " + alert.update());
      }
    }
    assertThat(incidentById.values()).as(text).containsExactlyInAnyOrderElementsOf(log.incidents());
    assertThat(text).contains(" s, " + log.incidents().size() + " alerts: ");
    assertThat(updates).as(text).doesNotHaveDuplicates();
    assertThat(text.lines().filter(line -> line.contains(" took over the partitions ")))
        .as(text)
        .hasSameSizeAs(kills);
  }
}
