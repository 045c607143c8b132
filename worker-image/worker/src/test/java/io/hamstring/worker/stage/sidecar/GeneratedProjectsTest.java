package io.hamstring.worker.stage.sidecar;

import static io.hamstring.worker.stage.sidecar.ArbitraryRecords.describe;
import static io.hamstring.worker.stage.sidecar.ArbitraryRecords.hex;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StatefulRecordProcessor;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.support.TestRecords;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends arbitrary keys, values and headers through both projects of {@code hamstring new}. */
@Tag("slow")
class GeneratedProjectsTest {

  private static final long SEED = Long.getLong("hamstring.seed", 1);
  private static final int RECORDS = 1_000;
  private static final String TOTALS = "customer-totals";
  private static final Path GSON = Path.of("target/template-library/gson.jar");

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"record.key, record.value", "record.key_bytes, record.value_bytes"})
  void pythonPassesRecordsOnUnchanged(String arguments) throws Exception {
    var body = "output.send(%s, headers=record.headers)".formatted(arguments);
    try (var python = PythonStage.of(folder, body)) {
      assertPassesRecordsOn(python.processor(Map.of(), "out"));
    }
  }

  @Test
  void javaPassesRecordsOnUnchanged() throws Exception {
    var stage =
        StageProcessor.of(
            (record, output) ->
                output.headers(record.headers()).send(record.key(), record.value()));
    stage.init(new StageContext("x", List.of("out"), Map.of()));

    assertPassesRecordsOn(stage);
  }

  @Test
  void thePythonProjectKeepsTotalsForEachKey() throws Exception {
    var script = Files.readString(PythonStage.GENERATED.resolve("order_totals.py"));
    try (var python = new PythonStage(folder, PythonStage.GENERATED, script).start()) {
      assertKeepsTotals(
          new StatefulSidecarProcessor(python.processor(Map.of("state", true), TOTALS)));
    }
  }

  @Test
  void thePythonProjectReadsTheSettingThatItsPipelinePasses() throws Exception {
    var script =
        "import os; os.environ['MAX_ORDER_CENTS'] = '5'\n"
            + Files.readString(PythonStage.GENERATED.resolve("order_totals.py"));
    var orders =
        List.of(
            TestRecords.record(0, "ada".getBytes(UTF_8), "{\"cents\":5}".getBytes(UTF_8)),
            TestRecords.record(1, "ada".getBytes(UTF_8), "{\"cents\":6}".getBytes(UTF_8)));
    try (var python = new PythonStage(folder, PythonStage.GENERATED, script).start()) {
      var stage = new StatefulSidecarProcessor(python.processor(Map.of("state", true), TOTALS));

      assertThat(stage.process(batch(orders), StateSnapshot.EMPTY).rejectedRecords())
          .extracting(rejected -> rejected.record().offset())
          .containsExactly(1L);
    }
    assertThat(PythonStage.GENERATED.resolve("pipeline.yaml"))
        .content(UTF_8)
        .contains("{name: MAX_ORDER_CENTS, value: ");
  }

  @Test
  void theJavaProjectKeepsTotalsForEachKey() throws Exception {
    var source = PythonStage.TEMPLATES.resolve("java/src/main/java/org/example/OrderTotals.java");
    var classPath = System.getProperty("java.class.path") + File.pathSeparator + GSON;
    String[] options = {"-proc:none", "-cp", classPath, "-d", folder.toString(), source.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options)).isZero();

    URL[] project = {folder.toUri().toURL(), GSON.toUri().toURL()};
    try (var classes = new URLClassLoader(project, getClass().getClassLoader())) {
      var totals = classes.loadClass("org.example.OrderTotals").getConstructor().newInstance();
      var stage = StatefulStageProcessor.of((StatefulRecordProcessor) totals);
      stage.init(new StageContext("x", List.of(TOTALS), Map.of()));
      assertKeepsTotals(stage);
    }
  }

  private static void assertPassesRecordsOn(StageProcessor<Void> stage) throws Exception {
    var records = new ArbitraryRecords(SEED).records(RECORDS);

    var result = stage.process(batch(records), null);

    assertThat(result.outputs()).hasSize(RECORDS);
    for (int i = 0; i < RECORDS; i++) {
      var in = records.get(i);
      var out = result.outputs().get(i);
      assertThat(describe(out.key(), out.value(), out.headers()))
          .as("record %d of seed %d", i, SEED)
          .isEqualTo(describe(in.key(), in.value(), in.headers()));
    }
  }

  /** Each third value is no order. */
  private static void assertKeepsTotals(StatefulStageProcessor stage) throws Exception {
    var arbitrary = new ArbitraryRecords(SEED);
    var random = new Random(SEED);
    var records = new ArrayList<InputRecord>();
    var orders = new HashMap<String, Long>();
    var sums = new HashMap<String, Long>();
    var totals = new ArrayList<String>();
    var invalid = new ArrayList<InputRecord>();
    for (int offset = 0; offset < RECORDS; offset++) {
      var key = arbitrary.bytes();
      long cents = 1 + random.nextInt(1_000);
      boolean isOrder = offset % 3 != 0;
      var value = isOrder ? ("{\"cents\":" + cents + "}").getBytes(UTF_8) : arbitrary.bytes();
      records.add(TestRecords.record(offset, key, value, arbitrary.headers()));
      if (isOrder && key != null) {
        totals.add(
            "%s {\"orders\":%d,\"cents\":%d}"
                .formatted(
                    hex(key),
                    orders.merge(hex(key), 1L, Long::sum),
                    sums.merge(hex(key), cents, Long::sum)));
      } else {
        invalid.add(records.get(offset));
      }
    }

    Result<?> result = stage.process(batch(records), StateSnapshot.EMPTY);

    assertThat(result.outputs().stream().map(out -> hex(out.key()) + " " + out.text()).toList())
        .isEqualTo(totals);
    assertThat(result.rejectedRecords().stream().map(rejected -> rejected.record()).toList())
        .isEqualTo(invalid);
  }

  private static Batch batch(List<InputRecord> records) {
    return new Batch(records.get(0).partition(), records);
  }
}
