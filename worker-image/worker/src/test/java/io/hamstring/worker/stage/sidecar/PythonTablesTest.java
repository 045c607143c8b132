package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.UndecidedFailureException;
import io.hamstring.stage.internal.storage.LookupTableStore;
import io.hamstring.support.TestRecords;
import java.io.FileNotFoundException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Python stages read lookup tables from their worker. */
@Tag("slow")
class PythonTablesTest {

  private static final String ECHO_ROW =
      "output.send_text(None, repr(sidecar.tables['merchants'].get_text(record.text)))\n";

  /** Runs each record as a Python expression. {@code reads} lists the keys of the cache misses. */
  private static final String EVALUATING =
      """
      import sidecar, threading
      table = sidecar.tables["merchants"]
      reads, has_read, may_return = [], threading.Event(), threading.Event()
      read_row = sidecar._RowReader.__call__
      def read(reader, key):
          reads.append(key.decode())
          row = read_row(reader, key)
          if key == b"slow":
              has_read.set()
              may_return.wait()
          return row
      sidecar._RowReader.__call__ = read
      %s
      sidecar.serve(lambda record, output: output.send_text(None, str(eval(record.text))))
      """;

  /** Hides the list of changes from the sidecar, as a worker of 0.8.0 does. */
  private static final String WITHOUT_CHANGES =
      """
      follow = sidecar.tables._follow
      sidecar.tables._follow = lambda all: follow({name: {"url": it["url"], "version": it["version"]} for name, it in all.items()})
      """;

  private final LookupTableStore store = new LookupTableStore("merchants");
  private final LookupTable table = LookupTables.of(List.of(store)).get("merchants");

  @TempDir private Path folder;

  @BeforeEach
  void load() {
    put("m-1", "books");
    store.finishLoad();
  }

  @Test
  void theManualsStageEnrichesOrRejects() throws Exception {
    try (var python = new PythonStage(folder, PythonStage.GENERATED, recipe()).start();
        var stage = python.withTables(table)) {
      var result = stage.process(batch("{\"merchant\":\"m-1\"}", "{\"merchant\":\"m-2\"}"), null);

      assertThat(result.outputs())
          .extracting(OutputRecord::text)
          .containsExactly("{\"merchant\":\"m-1\",\"category\":\"books\"}");
      assertThat(result.rejectedRecords()).hasSize(1);
    }
  }

  @ParameterizedTest(name = "sidecar.py is that of the last release: {0}")
  @ValueSource(booleans = {false, true})
  void eachRequestSeesEveryEarlierChangeAlsoAfterARestartOfTheWorker(boolean isReleased)
      throws Exception {
    var project = isReleased ? ReleasedPythonProjectTest.RELEASED : PythonStage.GENERATED;
    var script = "import sidecar\nsidecar.serve(lambda record, output: %s)".formatted(ECHO_ROW);
    try (var python = new PythonStage(folder, project, script).start()) {
      try (var stage = python.withTables(table)) {
        assertThat(rows(stage, "m-1", "zoë")).containsExactly("'books'", "None");
        put("zoë", "");
        put("m-1", null);
        assertThat(rows(stage, "m-1", "zoë")).containsExactly("None", "''");
      }
      var other = new LookupTableStore("merchants");
      while (versionOf(store) > versionOf(other)) {
        other.finishLoad();
      }
      try (var stage = python.withTables(LookupTables.of(List.of(other)).get("merchants"))) {
        assertThat(rows(stage, "zoë")).containsExactly("None");
      }
    }
  }

  private static long versionOf(LookupTableStore other) {
    return LookupTableStore.changesOf(LookupTables.of(List.of(other)).get("merchants")).version();
  }

  @Test
  void changesUpdateTheCachedRowsOfTheirOwnTableWithoutAnotherRead() throws Exception {
    var shops = new LookupTableStore("shops");
    shops.put("m-1".getBytes(UTF_8), "shop".getBytes(UTF_8), Long.MAX_VALUE);
    shops.finishLoad();
    put("m-2", "toys");
    var lookUp =
        "[*map(table.get_text, ['m-1', b'm-1', 'm-2', 'zoë']), sidecar.tables['shops'].get_text('m-1')]";
    try (var python = evaluating("");
        var stage = python.withTables(table, LookupTables.of(List.of(shops)).get("shops"))) {
      assertThat(rows(stage, lookUp, "len(reads)"))
          .containsExactly("['books', 'books', 'toys', None, 'shop']", "5");
      put("m-1", "music");
      put("m-2", null);
      put("zoë", "");
      put("never read", "x");

      assertThat(rows(stage, lookUp, "len(reads)", "len(table._rows)"))
          .containsExactly("['music', 'music', None, '', 'shop']", "5", "4");
    }
  }

  @ParameterizedTest(name = "the worker lists changes: {0}")
  @ValueSource(booleans = {true, false})
  void aReadThatOverlapsAChangeIsNotCached(boolean listsChanges) throws Exception {
    put("slow", "old");
    try (var python = evaluating(listsChanges ? "" : WITHOUT_CHANGES);
        var stage = python.withTables(table);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var overlapping = threads.submit(() -> rows(stage, "table.get_text('slow')"));
      rows(stage, "has_read.wait()");
      put("slow", "new");
      rows(stage, "may_return.set()");

      assertThat(overlapping.get()).containsExactly("old");
      assertThat(rows(stage, "table.get_text('slow')")).containsExactly("new");
    }
  }

  @Test
  void noRowIsStaleAfterTooManyOrLargeChangesAReloadOrARestartOfTheSidecar() throws Exception {
    var lookUp = "table.get_text('m-1')";
    try (var python = evaluating("");
        var stage = python.withTables(table)) {
      assertThat(rows(stage, lookUp)).containsExactly("books");

      put("m-1", "before many changes");
      IntStream.range(0, 1_000).forEach(number -> put(number + "x".repeat(1_000), ""));
      assertThat(rows(stage, lookUp)).containsExactly("before many changes");

      put("m-1", "before a large row");
      put("large", "x".repeat(2 << 20));
      assertThat(rows(stage, lookUp)).containsExactly("before a large row");

      put("m-1", "before a reload");
      store.unload();
      assertThatThrownBy(() -> rows(stage, lookUp))
          .isInstanceOf(ProcessorUnavailableException.class);
      put("m-1", "reloaded");
      store.finishLoad();
      assertThat(rows(stage, lookUp)).containsExactly("reloaded");

      store.unload();
      store.finishLoad();
      assertThat(rows(stage, lookUp)).containsExactly("None");

      assertThatThrownBy(() -> rows(stage, "__import__('os')._exit(1)"))
          .isInstanceOf(UndecidedFailureException.class);
      await().until(() -> !python.isAlive());
      put("m-1", "restarted");
      python.start().withTables().close();
      assertThat(rows(stage, lookUp)).containsExactly("restarted");
    }
  }

  @Test
  void concurrentRequestsSeeEveryEarlierChange() throws Exception {
    var written = new AtomicIntegerArray(8);
    var keys = IntStream.range(0, written.length()).mapToObj(key -> "k" + key).toList();
    keys.forEach(key -> put(key, "0"));
    try (var python = PythonStage.of(folder, ECHO_ROW.replace("repr", "str"));
        var stage = python.withTables(table);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var clients = new ArrayList<Callable<Void>>();
      for (int seed = 0; seed < 6; seed++) {
        var random = new Random(seed);
        clients.add(
            () -> {
              for (int request = 0; request < 80; request++) {
                int changed = random.nextInt(keys.size());
                synchronized (store) {
                  put(keys.get(changed), String.valueOf(written.get(changed) + 1));
                  written.incrementAndGet(changed);
                }
                int read = random.nextInt(keys.size());
                int atLeast = written.get(read);
                assertThat(Integer.parseInt(rows(stage, keys.get(read)).getFirst()))
                    .isGreaterThanOrEqualTo(atLeast);
              }
              return null;
            });
      }
      for (var client : threads.invokeAll(clients)) {
        client.get();
      }
    }
  }

  @Test
  void cachedRowsNeedNoWorkerAndAMissingResponseBlamesNoRecord() throws Exception {
    try (var python = PythonStage.of(folder, ECHO_ROW);
        var stage = python.withTables(table)) {
      rows(stage, "m-1");
      store.unload();

      assertThat(rows(stage, "m-1")).containsExactly("'books'");
      assertThatThrownBy(() -> rows(stage, "m-2"))
          .isInstanceOf(ProcessorUnavailableException.class)
          .hasMessageContaining("lookup table merchants: status 503");
    }
  }

  @Test
  void cacheStaysWithinItsSize() throws Exception {
    var keys = new String[60];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = "m-" + i;
      put(keys[i], "x".repeat(1 << 20));
    }
    var body =
        """
        table = sidecar.tables['merchants']
        output.send(None, len(table.get_bytes(record.text)) == 1 << 20 and len(table._rows) <= 32)
        """;
    try (var python = PythonStage.of(folder, body);
        var stage = python.withTables(table)) {
      assertThat(rows(stage, keys)).hasSize(60).containsOnly("true");
    }
  }

  @Test
  void unknownTableAndBinaryRowBlameNoRecord() throws Exception {
    store.put("binary".getBytes(UTF_8), new byte[] {-1}, Long.MAX_VALUE);
    var body = "sidecar.tables[record.text].get_text('binary')\n";
    try (var python = PythonStage.of(folder, body);
        var stage = python.withTables(table)) {
      assertThatThrownBy(() -> rows(stage, "shops"))
          .isInstanceOf(ProcessorUnavailableException.class)
          .hasMessageContaining("no lookup table named 'shops'");
      assertThatThrownBy(() -> rows(stage, "merchants"))
          .isInstanceOf(ProcessorUnavailableException.class)
          .hasMessageContaining("use get_bytes");
    }
  }

  @Test
  void rowsAreServedOnLoopbackAndOnlyUnderTheirUrl() throws Exception {
    try (var server = new TableServer(List.of(table))) {
      var url = URI.create(server.addresses().get(0).url());

      assertThat(url.getHost()).isEqualTo("127.0.0.1");
      assertThatThrownBy(() -> url.resolve("/0/row").toURL().openStream().close())
          .isInstanceOf(FileNotFoundException.class);
    }
  }

  @Test
  void recordHasItsPositionAndAnOutputCanChooseItsPartition() throws Exception {
    var body = "output.send(None, [record.partition, record.offset], partition=3)\n";
    try (var python = PythonStage.of(folder, body);
        var stage = python.withTables()) {
      var input = batch("a");

      var output = stage.process(input, null).outputs().get(0);

      assertThat(output.text()).isEqualTo("[" + input.partition().number() + ",100]");
      assertThat(output.partition()).isEqualTo(3);
    }
  }

  @Test
  void unitTestsPassTheirOwnRows() throws Exception {
    Files.copy(PythonStage.GENERATED.resolve("sidecar.py"), folder.resolve("sidecar.py"));
    Files.writeString(folder.resolve("categorize.py"), recipe());
    var script =
        """
        from categorize import process
        from sidecar import Record, Unavailable, run_record
        payment = Record("card", {"merchant": "m-1"})
        print(run_record(process, payment, tables={"merchants": {"m-1": "books"}}).sent[0][2]["category"])
        print(run_record(process, payment, tables={"merchants": {}}).rejection)
        try:
            run_record(process, payment)
        except Unavailable as missing:
            print(missing)
        """;

    var python =
        new ProcessBuilder("python3", "-c", script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(python.getInputStream().readAllBytes(), UTF_8))
        .containsSubsequence("books\n", "unknown merchant\n", "pass its rows to run_record");
  }

  private PythonStage evaluating(String setup) throws Exception {
    return new PythonStage(folder, PythonStage.GENERATED, EVALUATING.formatted(setup)).start();
  }

  private static String recipe() throws Exception {
    var page = Files.readString(Path.of("../../operator/docs/lookup-tables.md"));
    return page.split("```python\n")[1].split("```")[0];
  }

  private void put(String key, String value) {
    store.put(key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8), Long.MAX_VALUE);
  }

  private static List<String> rows(SidecarProcessor stage, String... keys) throws Exception {
    return stage.process(batch(keys), null).outputs().stream().map(OutputRecord::text).toList();
  }

  private static Batch batch(String... values) {
    var records = new ArrayList<InputRecord>();
    for (var value : values) {
      records.add(TestRecords.record(100 + records.size(), null, value.getBytes(UTF_8)));
    }
    return new Batch(records.get(0).partition(), records);
  }
}
