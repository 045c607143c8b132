package io.hamstring.worker.stage.sidecar;

import static io.hamstring.support.TestRecords.batchAt;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.recovery.failure.FailureCause;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the generated sidecar logs when its stage raises an exception. Each record is code. */
@Tag("slow")
class PythonLogTest {

  private static final String PER_RECORD = "serve(lambda record, output: exec(record.text))";
  private static final String PER_BATCH = "serve_batches(lambda batch: exec(batch[0][0].text))";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {PER_RECORD, PER_BATCH})
  void aBaseExceptionIsLoggedAndItsRecordStaysUndecided(String call) throws Exception {
    try (var python = start(call);
        var stage = python.rejectingDataErrors()) {
      for (var code :
          List.of(
              "sys.exit('no licence')",
              "raise KeyboardInterrupt('by a library')",
              "raise asyncio.CancelledError('too late')")) {
        var failure =
            stage.processUntilStopped(batchAt(0, code, code), null, () -> false).failure();

        assertThat(FailureCause.of(failure, true)).as(code).isEqualTo(FailureCause.UNDECIDED);
      }

      assertThat(stage.process(batchAt(0, "pass"), null).rejectedRecords()).isEmpty();
      assertThat(python.log())
          .containsSubsequence("Traceback", "stage.py\", line 3", "\nSystemExit: no licence\n")
          .containsOnlyOnce("KeyboardInterrupt: by a library")
          .containsOnlyOnce("CancelledError: too late");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {PER_RECORD, PER_BATCH})
  void aRecordCanNeitherControlATerminalNorBeginALine(String call) throws Exception {
    var text = "'Zo\\xeb\\x1b[2J\\r\\x00\\x9b\\u202e\\u2028\\nERROR forged'";
    var escaped = "Zoë\\x1b[2J\\r\\x00\\x9b\\u202e\\u2028\\nERROR forged\n";
    try (var python = start(call);
        var stage = python.rejectingDataErrors()) {
      for (var statement :
          List.of(
              "raise RuntimeError(%s)",
              "raise ValueError(%s)", "raise OSError() from LookupError(%s)", "sys.exit(%s)")) {
        var code = statement.formatted(text);
        stage.processUntilStopped(batchAt(0, code, code), null, () -> false);
      }

      assertThat(python.log())
          .contains(
              "Traceback (most recent call last):\n  File ",
              "\nRuntimeError: " + escaped,
              "\nValueError: " + escaped,
              "\nLookupError: " + escaped + "\nThe above exception",
              "\nSystemExit: " + escaped)
          .doesNotContainPattern("[\\p{Cc}\\p{Cf}\\p{Zl}&&[^\n]]");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {PER_RECORD, PER_BATCH})
  void aMessageThatQuotesALargeRecordIsVisiblyTruncated(String call) throws Exception {
    var code = "raise RuntimeError('x' * 300_000) from OSError('y\\n' * 150_000)";
    try (var python = start(call);
        var stage = python.rejectingDataErrors()) {
      var failure = stage.processUntilStopped(batchAt(0, code), null, () -> false).failure();

      assertThat(failure).hasMessageContaining("xxx [truncated]");
      assertThat(python.log().length()).isLessThan(30_000);
      assertThat(python.log())
          .containsSubsequence(
              "OSError: y\\ny", "stage.py\", line 3", "RuntimeError: xxx", "xxx [truncated]\n");
    }
  }

  private PythonStage start(String call) throws IOException {
    var script = "import asyncio, sys\nfrom sidecar import serve, serve_batches\n" + call;
    return new PythonStage(folder, PythonStage.GENERATED, script).start();
  }
}
