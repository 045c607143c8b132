package io.hamstring.dns.alerter;

import static io.hamstring.support.TestRecords.batch;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.contract.StageType;
import io.hamstring.dns.format.DeterministicId;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.RecordOutcome;
import io.hamstring.stage.RejectedRecord;
import io.hamstring.stage.StageProcessor;
import io.hamstring.support.TestStageSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertDeliveryProcessorTest {

  private static final String ALERT = "{\"overall_score\": 0.9, \"src_ip\": \"10.0.0.1\"}";

  @TempDir private Path folder;

  @Test
  void anAlertInTheFileIsOneLineWithItsId() throws Exception {
    var result = toFile("alerts.txt", false).process(batch(ALERT, ALERT), null);

    assertThat(Files.readAllLines(folder.resolve("alerts.txt")))
        .containsExactly(inFile("in-3-100"), inFile("in-3-101"));
    assertThat(result.recordsWithoutOutput())
        .allSatisfy(d -> assertThat(d.outcome()).isEqualTo(RecordOutcome.DELIVERED))
        .hasSize(2);
  }

  @Test
  void aReplayRepeatsTheLineUnderTheSameId() throws Exception {
    var alerter = toFile("alerts.txt", true);

    alerter.process(batch(ALERT), null);
    alerter.process(batch(ALERT), null);

    assertThat(Files.readAllLines(folder.resolve("alerts-2025-06-01.txt")))
        .containsExactly(inFile("in-3-100"), inFile("in-3-100"));
  }

  @Test
  void anIncompleteLineAfterACrashIsTerminatedFirst() throws Exception {
    Files.writeString(folder.resolve("alerts.txt"), "{\"overall_sc");

    toFile("alerts.txt", false).process(batch(ALERT), null);

    assertThat(Files.readAllLines(folder.resolve("alerts.txt")))
        .containsExactly("{\"overall_sc", inFile("in-3-100"));
  }

  @Test
  void onlyAlertFilesOlderThanTheRetentionAreDeleted() throws Exception {
    for (var name :
        new String[] {
          "alerts-2025-05-25.txt", "alerts-2025-05-26.txt", "alerts-old.txt", "notes-2020-01-01.txt"
        }) {
      Files.createFile(folder.resolve(name));
    }

    toFile("alerts.txt", true).process(batch(ALERT), null);

    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrder(
              "alerts-2025-05-26.txt",
              "alerts-2025-06-01.txt",
              "alerts-old.txt",
              "notes-2020-01-01.txt");
    }
  }

  @Test
  void aFileThatCannotBeWrittenDoesNotRejectTheAlert() throws Exception {
    Files.createFile(folder.resolve("taken"));
    var alerter = toFile("taken/alerts.txt", true);

    assertThatThrownBy(() -> alerter.process(batch(ALERT), null))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContaining("alerts cannot be appended")
        .hasMessageContaining("mount a writable volume at its folder");
  }

  @Test
  void invalidAlertsAreRejected() throws Exception {
    var result = toFile("alerts.txt", true).process(batch("garbage", null, "[]"), null);

    assertThat(result.rejectedRecords())
        .extracting(RejectedRecord::reason)
        .hasSize(3)
        .allMatch(reason -> reason.startsWith("not an alert"));
  }

  private StageProcessor<Object> toFile(String name, boolean rotate) {
    return TestStageSettings.processor(
        StageType.ALERTER,
        Map.of(
            "logToFile",
            true,
            "logFilePath",
            folder.resolve(name).toString(),
            "logRotation",
            Map.of("enabled", rotate)));
  }

  private static String inFile(String recordId) {
    return "{\"overall_score\":0.9,\"src_ip\":\"10.0.0.1\",\"alert_id\":\""
        + DeterministicId.of(recordId, "alert")
        + "\"}";
  }
}
