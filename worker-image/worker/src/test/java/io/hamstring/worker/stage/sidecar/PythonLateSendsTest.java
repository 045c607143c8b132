package io.hamstring.worker.stage.sidecar;

import static io.hamstring.support.TestRecords.batchAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.stage.OutputRecord;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests sends and changes of the state after a function has returned. Each record is code. */
@Tag("slow")
class PythonLateSendsTest {

  private static final String LOST = "the stage has lost a result: ";
  private static final String PRELUDE =
      """
      from concurrent.futures import ThreadPoolExecutor
      from sidecar import *
      kept = []
      def elsewhere(call, *arguments):
          return type(ThreadPoolExecutor(1).submit(call, *arguments).exception()).__name__
      def process(record, output):
          kept.append(output)
          exec(record.text)
      def process_all(batch):
          for record, output in batch:
              process(record, output)
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"serve(process)", "serve_batches(process_all)"})
  void itIsLoggedOnceAndRaisesExceptInARunningCall(String serve) throws Exception {
    try (var python = new PythonStage(folder, PythonStage.GENERATED, PRELUDE + serve).start();
        var stage = python.processor(Map.of(), "out")) {
      stage.processUntilStopped(batchAt(0, "raise TimeoutError()"), null, () -> false);
      run(stage, "output.reject('wrong')", "elsewhere(output.send, None, 1)");

      assertThat(
              run(
                  stage,
                  "output.send_text(None, elsewhere(kept[0].send, None, 1))",
                  "output.send_text(None, elsewhere(kept[1].send, None, 1))"))
          .as("after a failure and a rejection")
          .containsExactly("NoneType", "NoneType");
      assertThat(python.log()).doesNotContain(LOST);

      assertThat(
              run(
                  stage,
                  "kept[2].send(None, 'late'); output.send_text(None, 'goes on')",
                  "output.send_text(None, elsewhere(kept[2].send, None, 1))",
                  "output.send_text(None, elsewhere(kept[2].set_state, 1))",
                  "output.send_text(None, elsewhere(kept[2].reject, 'late'))"))
          .containsExactly("goes on", "RuntimeError", "RuntimeError", "RuntimeError");
      assertThat(python.log()).containsOnlyOnce(LOST).contains("ERROR " + LOST);
    }
  }

  @Test
  void itFailsTheTestHelpers() throws Exception {
    var script =
        """
        import unittest
        def fails():
            return unittest.TestCase().assertRaisesRegex(AssertionError, "has lost a result")
        idle = Record("ada", b"pass")
        for output in [run_batch(process_all, [idle])[0], run_record(process, idle)]:
            elsewhere(output.send, None, 1)
            with fails():
                output.sent
        with fails():
            run_record(process, Record("ada", b"kept[0].set_state(1)"))
        with fails():
            run_batch(process_all, [Record("ada", b"kept[0].send(None, 1)")])
        waits = Record("ada", b"elsewhere(output.send, None, 1)")
        print("result:", run_record(process, waits).sent)
        """;
    try (var python = new PythonStage(folder, PythonStage.GENERATED, PRELUDE + script).start()) {
      await().until(() -> !python.isAlive());

      assertThat(python.log()).contains("result: [(None, None, 1)]");
    }
  }

  private static List<String> run(SidecarProcessor stage, String... code) throws Exception {
    return stage.process(batchAt(0, code), null).outputs().stream()
        .map(OutputRecord::text)
        .toList();
  }
}
