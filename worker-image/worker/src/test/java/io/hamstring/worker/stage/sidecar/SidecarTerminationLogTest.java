package io.hamstring.worker.stage.sidecar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.ChildProcess;
import io.hamstring.contract.names.WorkerPodConstants;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kubernetes reports the end of a crashed sidecar's log while its termination log is empty. */
@Tag("slow")
class SidecarTerminationLogTest {

  @ParameterizedTest
  @CsvSource({
    "python3, ../../operator/cli/src/package/templates/python/order_totals.py",
    "node, ../../samples/node-sidecar/deduplicate.js"
  })
  void aSidecarThatServesHasWrittenIt(String interpreter, String script, @TempDir Path folder)
      throws Exception {
    var file = Files.createFile(folder.resolve("termination-log"));
    var command = new ProcessBuilder(interpreter, script);
    command.environment().put(WorkerPodConstants.SIDECAR_PORT_VARIABLE, "0");
    command.environment().put(WorkerPodConstants.TERMINATION_LOG, file.toString());
    command.environment().put("PYTHONDONTWRITEBYTECODE", "1");

    var sidecar = ChildProcess.start(command);
    try {
      await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertThat(file).hasContent("{}"));
    } finally {
      sidecar.kill();
    }
  }
}
