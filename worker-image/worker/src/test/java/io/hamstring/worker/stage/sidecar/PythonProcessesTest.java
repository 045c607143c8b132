package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.stage.Batch;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.internal.storage.LookupTableStore;
import io.hamstring.support.TestRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the code of a Python stage sees in the server's threads and in its own child processes. */
@Tag("slow")
class PythonProcessesTest {

  private static final int ROWS = 200;

  /** The row of a key is the record's text followed by the key. Sends the number of other rows. */
  private static final String PRICES =
      """
      import functools, multiprocessing, sidecar
      from concurrent.futures import ThreadPoolExecutor
      fork, spawn = map(multiprocessing.get_context, ["fork", "spawn"])
      def price(key):
          return sidecar.tables["prices"].get_text(key)
      def process(record, output):
          price("0")
          keys = [str(number) for number in range(%d)]
          output.send(None, sum(row != record.text + key for key, row in zip(keys, pool().map(price, keys))))
      if __name__ == "__main__":
          %s
          sidecar.serve(process)
      """;

  private static final String ROUNDING =
      """
      import contextvars, decimal, sidecar
      decimal.getcontext().rounding = decimal.ROUND_HALF_UP
      currency = contextvars.ContextVar("currency", default="none")
      currency.set("EUR")
      def process(record, output):
          output.send_text(None, f"{record.exact_value.quantize(decimal.Decimal('0.01'))} {currency.get()}")
          if record.value == 0:
              decimal.getcontext().rounding = decimal.ROUND_DOWN
      """;

  private final LookupTableStore store = new LookupTableStore("prices");
  private final LookupTable table = LookupTables.of(List.of(store)).get("prices");

  @TempDir private Path folder;

  @BeforeEach
  void load() {
    fill("old");
    store.finishLoad();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pool = lambda: fork.Pool(4)",
        "pool = functools.cache(lambda: fork.Pool(4))",
        "pool = functools.cache(lambda: fork.Pool(2)); pool()",
        "pool = functools.cache(lambda: spawn.Pool(1))",
        "pool = functools.cache(lambda: ThreadPoolExecutor(4))"
      })
  void aPoolReadsTheCurrentRowOfEachKeyAlsoAfterAWorkerRestart(String pool) throws Exception {
    try (var python = start(PRICES.formatted(ROWS, pool))) {
      try (var stage = python.withTables(table)) {
        assertThat(process(stage, "old")).isEqualTo("0");
        fill("new");
        assertThat(process(stage, "new")).isEqualTo("0");
      }
      fill("newest");
      try (var stage = python.withTables(table)) {
        assertThat(process(stage, "newest")).isEqualTo("0");
      }
    }
  }

  @Test
  void aTableCanBePassedToAChildProcess() throws Exception {
    var body =
        """
        import multiprocessing
        with multiprocessing.get_context("fork").Pool(2) as pool:
            output.send(None, pool.map(sidecar.tables["prices"].get_text, ["7", "none", None]))
        """;
    try (var python = PythonStage.of(folder, body);
        var stage = python.withTables(table)) {
      assertThat(process(stage, "1")).isEqualTo("[\"old7\",null,null]");
    }
  }

  @Test
  void failuresOfAChildProcessBlameNoRecordAndLoseNoResult() throws Exception {
    var script =
        """
        import multiprocessing, sidecar
        def work(statement, output):
            exec(statement)
        def process(record, output):
            with multiprocessing.get_context("fork").Pool(1) as pool:
                pool.apply(work, (record.text, output))
        sidecar.serve(process)
        """;
    try (var python = start(script);
        var stage = python.withTables(table)) {
      assertUnavailable(stage, "sidecar.tables['shops'].get('1')", "no lookup table named 'shops'");
      assertUnavailable(stage, "output.send(None, 1)", "in a child process");
      assertUnavailable(stage, "output.set_state(1)", "in a child process");
      assertUnavailable(stage, "output.reject('no')", "in a child process");
      store.unload();
      assertUnavailable(stage, "sidecar.tables['prices'].get('1')", "status 503");
    }
  }

  @Test
  void aChildProcessOfAUnitTestNeverReadsTheRowsOfAnEarlierTest() throws Exception {
    var script =
        """
        import functools, multiprocessing, sidecar
        pool = functools.cache(lambda: multiprocessing.get_context("fork").Pool(1))
        def price(key):
            return sidecar.tables["prices"].get_text(key)
        def process(record, output):
            print(pool().apply(price, ("book",)))
        try:
            for row in ("old", "new"):
                sidecar.run_record(process, sidecar.Record(None, 1), tables={"prices": {"book": row}})
        except sidecar.Unavailable as refused:
            print(refused)
        """;

    assertThat(run(script)).startsWith("old\n").contains("an earlier test");
  }

  @ParameterizedTest
  @ValueSource(strings = {"serve(process)", "serve_batches(lambda batch: process(*batch[0]))"})
  void theStageAndItsUnitTestSeeTheContextOfTheImport(String serve) throws Exception {
    var test = "print(sidecar.run_record(process, sidecar.Record(None, 10.005)).sent_bytes[0][2])";
    assertThat(run(ROUNDING + test)).contains("10.01 EUR");

    try (var python = start(ROUNDING + "sidecar." + serve)) {
      try (var stage = python.withTables()) {
        assertThat(process(stage, "10.005")).isEqualTo("10.01 EUR");
        process(stage, "0");
      }
      try (var otherConnection = python.withTables()) {
        assertThat(process(otherConnection, "10.005")).isEqualTo("10.01 EUR");
      }
    }
  }

  private static void assertUnavailable(SidecarProcessor stage, String value, String message) {
    assertThatThrownBy(() -> process(stage, value))
        .isInstanceOf(ProcessorUnavailableException.class)
        .hasMessageContaining(message);
  }

  private PythonStage start(String script) throws IOException {
    return new PythonStage(folder, PythonStage.GENERATED, script).start();
  }

  private String run(String script) throws IOException {
    Files.copy(PythonStage.GENERATED.resolve("sidecar.py"), folder.resolve("sidecar.py"));
    var python = new ProcessBuilder("python3", "-W", "ignore", "-c", script);
    try (var output =
        python.directory(folder.toFile()).redirectErrorStream(true).start().getInputStream()) {
      return new String(output.readAllBytes(), UTF_8);
    }
  }

  private void fill(String prefix) {
    for (int key = 0; key < ROWS; key++) {
      store.put(
          String.valueOf(key).getBytes(UTF_8), (prefix + key).getBytes(UTF_8), Long.MAX_VALUE);
    }
  }

  private static String process(SidecarProcessor stage, String value) throws Exception {
    var record = TestRecords.record(0, null, value.getBytes(UTF_8));
    var outputs = stage.process(new Batch(record.partition(), List.of(record)), null).outputs();
    return outputs.stream().map(OutputRecord::text).findFirst().orElse("no output");
  }
}
