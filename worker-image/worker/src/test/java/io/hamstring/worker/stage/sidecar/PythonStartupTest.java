package io.hamstring.worker.stage.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class PythonStartupTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "operator/cli/src/package/templates/python/order_totals.py",
        "samples/sidecar/detector.py",
        "samples/sidecar/ledger.py"
      })
  void theServerStartsWithoutAReverseDnsLookup(String file, @TempDir Path directory)
      throws Exception {
    var script =
        "import socket\nsocket.getfqdn = lambda *_: print('DNS lookup', flush=True)\n"
            + Files.readString(Path.of("../..", file));
    try (var python = new PythonStage(directory, PythonStage.GENERATED, script).start()) {
      python.processor(Map.of()).close();

      assertThat(python.log()).doesNotContain("DNS lookup");
    }
  }
}
