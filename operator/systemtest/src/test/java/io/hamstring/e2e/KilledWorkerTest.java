package io.hamstring.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.cli.runtime.LocalRunMain;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a pipeline with the operator, a real broker and a worker process. It has no tag, so that
 * every build runs it.
 */
class KilledWorkerTest {

  private static final int RECORDS = 2_000;

  @Test
  void everyRecordHasOneOutputAlthoughTheWorkerIsKilled(@TempDir Path folder) throws IOException {
    var file = folder.resolve("report.json");
    var out = new ByteArrayOutputStream();

    int status =
        LocalRunMain.commandLine(new PrintStream(out, true, UTF_8))
            .execute(
                "--once",
                "--records=" + RECORDS,
                "--kill=alerter@2",
                "--report=" + file,
                "--timeout=5m",
                "../../samples/minimal-pipeline.yaml");

    assertThat(status).as(out.toString(UTF_8)).isZero();
    var report = new ObjectMapper().readTree(file.toFile());
    assertThat(report.get("killed")).hasSize(1);
    assertThat(report.get("exactlyOnce").asBoolean()).isTrue();
    assertThat(report.at("/stages/0/in").asInt()).isEqualTo(RECORDS);
    assertThat(report.at("/stages/0/out").asInt()).isEqualTo(RECORDS);
  }
}
