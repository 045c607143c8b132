package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.support.TestRecords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests with the Python project of the last release, and the state that an earlier one has stored.
 */
@Tag("slow")
class ReleasedPythonProjectTest {

  static final Path RELEASED = Path.of("src/test/resources/released/d19733a3b/python-project");
  private static final Path STORED_STATE =
      Path.of("src/test/resources/released/755dffd0/python-project/changelog.csv");
  private static final Map<String, Object> STATE = Map.of("state", true);
  private static final String TOTALS = "customer-totals";

  @TempDir private Path folder;

  @ParameterizedTest(name = "sidecar.py is renewed: {0}")
  @ValueSource(booleans = {false, true})
  void itsStageContinuesWithItsState(boolean isRenewed) throws Exception {
    var script = Files.readString(RELEASED.resolve("order_totals.py"));
    var project = isRenewed ? PythonStage.GENERATED : RELEASED;
    try (var python = new PythonStage(folder, project, script).start()) {
      var stage = new StatefulSidecarProcessor(python.processor(STATE, TOTALS));

      var result = stage.process(orders("ada", "bob", "ada", "zoë", "eve", null), state());

      assertThat(result.outputs())
          .extracting(OutputRecord::text)
          .containsExactly(
              "{\"orders\":4,\"cents\":2201}",
              "{\"orders\":3,\"cents\":5001}",
              "{\"orders\":5,\"cents\":2202}",
              "{\"orders\":2,\"cents\":8001}",
              "{\"orders\":1,\"cents\":1}");
      assertThat(result.rejectedRecords()).hasSize(1);
    }
  }

  @ParameterizedTest(name = "the stage and its tests are new: {0}")
  @ValueSource(booleans = {false, true})
  void itsTestsPassWithTheRenewedFile(boolean isNew) throws Exception {
    for (var file : List.of("order_totals.py", "test_order_totals.py")) {
      Files.copy((isNew ? PythonStage.GENERATED : RELEASED).resolve(file), folder.resolve(file));
    }
    Files.copy(PythonStage.GENERATED.resolve("sidecar.py"), folder.resolve("sidecar.py"));

    var tests =
        new ProcessBuilder("python3", "-m", "unittest")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(tests.getInputStream().readAllBytes(), UTF_8)).contains("Ran 4", "\nOK");
  }

  @ParameterizedTest(name = "sidecar.py is renewed: {0}")
  @ValueSource(booleans = {false, true})
  void aStageCanStillDropABinaryKeyAndReplaceTextWithATombstone(boolean isRenewed)
      throws Exception {
    var script =
        """
        from sidecar import serve
        serve(lambda record, output: output.send(None, None if record.text == "gone," else record.value))
        """;
    byte[] key = {-1};
    var records =
        List.of(
            TestRecords.record(0, key, "1,book".getBytes(UTF_8)),
            TestRecords.record(1, key, "gone,".getBytes(UTF_8)));
    var project = isRenewed ? PythonStage.GENERATED : RELEASED;
    try (var python = new PythonStage(folder, project, script).start();
        var stage = python.processor(Map.of(), "out")) {
      assertThat(stage.process(new Batch(records.get(0).partition(), records), null).outputs())
          .allMatch(output -> output.key() == null)
          .extracting(OutputRecord::text)
          .containsExactly("1,book", null);
    }
  }

  private static StateSnapshot state() throws IOException {
    var hex = HexFormat.of();
    return StateSnapshot.fromChangelog(
        Files.readAllLines(STORED_STATE).stream()
            .filter(line -> !line.startsWith("#"))
            .map(line -> line.split(","))
            .map(row -> new StateSnapshot.Change(hex.parseHex(row[0]), hex.parseHex(row[1])))
            .toList());
  }

  /** One order of one cent for each customer. */
  private static Batch orders(String... customers) {
    var records = new ArrayList<InputRecord>();
    for (var customer : customers) {
      var key = customer == null ? null : customer.getBytes(UTF_8);
      records.add(TestRecords.record(100 + records.size(), key, "{\"cents\":1}".getBytes(UTF_8)));
    }
    return new Batch(records.get(0).partition(), records);
  }
}
