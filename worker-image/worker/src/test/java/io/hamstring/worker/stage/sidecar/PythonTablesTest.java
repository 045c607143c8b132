package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.LookupTable;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.internal.storage.LookupTableStore;
import io.hamstring.support.TestRecords;
import java.io.FileNotFoundException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Python stages read lookup tables from their worker. */
@Tag("slow")
class PythonTablesTest {

  private static final String ECHO_ROW =
      "output.send_text(None, repr(sidecar.tables['merchants'].get_text(record.text)))\n";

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

  @Test
  void eachRequestSeesEveryEarlierChangeAlsoAfterARestartOfTheWorker() throws Exception {
    try (var python = PythonStage.of(folder, ECHO_ROW)) {
      try (var stage = python.withTables(table)) {
        assertThat(rows(stage, "m-1", "zoë")).containsExactly("'books'", "None");
        put("zoë", "");
        put("m-1", null);
        assertThat(rows(stage, "m-1", "zoë")).containsExactly("None", "''");
      }
      var other = new LookupTableStore("merchants");
      while (LookupTableStore.versionOf(table) > versionOf(other)) {
        other.finishLoad();
      }
      try (var stage = python.withTables(LookupTables.of(List.of(other)).get("merchants"))) {
        assertThat(rows(stage, "zoë")).containsExactly("None");
      }
    }
  }

  private static long versionOf(LookupTableStore other) {
    return LookupTableStore.versionOf(LookupTables.of(List.of(other)).get("merchants"));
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
