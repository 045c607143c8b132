package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.ChildProcess;
import io.hamstring.broker.ServerProcess;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.SidecarSettings;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.StateSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the Node.js sample and the manual's Node.js recipe. */
@Tag("slow")
class NodeSampleTest {

  private static final Partition PARTITION = new Partition("readings", 0);
  private static final long HOUR = Duration.ofHours(1).toMillis();

  private static int samplePort;
  private static ChildProcess node;
  private static StatefulSidecarProcessor stage;

  private record Reading(long offset, long timestamp, byte[] key, byte[] value)
      implements InputRecord {

    @Override
    public Partition partition() {
      return PARTITION;
    }

    @Override
    public List<RecordHeader> headers() {
      return List.of();
    }
  }

  @BeforeAll
  static void start() throws IOException {
    samplePort = ServerProcess.freePorts(1)[0];
    node = startNode(samplePort, "../../samples/node-sidecar/deduplicate.js");
    stage =
        new StatefulSidecarProcessor(
            connect(Map.of("port", samplePort, "state", true, "values", "base64")));
  }

  private static ChildProcess startNode(int port, String script) throws IOException {
    var command = new ProcessBuilder("node", script);
    command.environment().put(WorkerPodConstants.SIDECAR_PORT_VARIABLE, String.valueOf(port));
    return ChildProcess.start(command);
  }

  private static SidecarProcessor connect(Map<String, Object> config) {
    var settings = SidecarSettings.of(Map.of(SidecarSettings.KEY, config));
    var processor = new SidecarProcessor(settings, "x", List.of("out"));
    await().atMost(Duration.ofSeconds(60)).until(() -> processor.unreadyReason().isEmpty());
    return processor;
  }

  @AfterAll
  static void stop() {
    node.kill();
    stage.close();
  }

  @Test
  void aFrequentKeyTakesOneRequest() throws Exception {
    var records = new ArrayList<InputRecord>();
    for (var value : new String[] {"open", "open", "shut", null, "shut", "shut"}) {
      records.add(new Reading(records.size(), HOUR, bytes("door"), bytes(value)));
    }

    var part =
        stage.processUntilStopped(new Batch(PARTITION, records), StateSnapshot.EMPTY, () -> false);

    assertThat(part.records()).isEqualTo(6);
    assertThat(part.result().outputs())
        .extracting(output -> output.value())
        .containsExactly(bytes("open"), bytes("shut"), null, bytes("shut"));
  }

  /** The text key is the base64 form of the binary one, and the timestamps span several TTLs. */
  @Test
  void theResultDoesNotDependOnTheSizeOfTheRequests() throws Exception {
    var random = new Random(1);
    var keys = new byte[][] {{(byte) 0xff}, bytes("/w=="), bytes(""), null};
    var values = new byte[][] {bytes("open"), bytes("open"), bytes("open"), bytes(""), null};
    var records = new ArrayList<InputRecord>();
    for (int i = 0; i < 300; i++) {
      var key = keys[random.nextInt(keys.length)];
      long timestamp = (4 * i + random.nextInt(8)) * HOUR;
      records.add(new Reading(i, timestamp, key, values[random.nextInt(values.length)]));
    }

    assertThat(dropped(records, records.size())).isNotEmpty().isEqualTo(dropped(records, 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"json", "base64"})
  void theSampleDistinguishesAndForwardsLongNumbers(String values) throws Exception {
    var config = Map.<String, Object>of("port", samplePort, "state", true, "values", values);
    try (var sample = new StatefulSidecarProcessor(connect(config))) {
      assertUnchanged(sample.process(longNumbers(), StateSnapshot.EMPTY.open()).outputs());
    }
  }

  @Test
  void theManualsRecipeForwardsLongNumbers(@TempDir Path folder) throws Exception {
    var page = Files.readString(Path.of("../../operator/docs/sidecar.md"));
    var script = page.split("```js\n")[1].split("```")[0];
    int port = ServerProcess.freePorts(1)[0];
    var recipe = startNode(port, Files.writeString(folder.resolve("a.js"), script).toString());
    try (var forwarder = connect(Map.of("port", port))) {
      assertUnchanged(forwarder.process(longNumbers(), null).outputs());
    } finally {
      recipe.kill();
    }
  }

  private static void assertUnchanged(List<OutputRecord> outputs) {
    assertThat(outputs)
        .extracting(OutputRecord::value)
        .containsExactlyElementsOf(
            longNumbers().records().stream().map(InputRecord::value).toList());
  }

  /** Consecutive 64-bit IDs, which JavaScript rounds to the same number, and other values. */
  private static Batch longNumbers() {
    var values = new ArrayList<String>();
    for (long id = Long.MAX_VALUE - 100; id < Long.MAX_VALUE; id++) {
      values.add("{\"id\":%d,\"parents\":[%d]}".formatted(id, -id));
    }
    values.addAll(List.of("9007199254740993", "[0.12345678901234567891]", "0", "null", "text"));
    values.add(null);
    var records = new ArrayList<InputRecord>();
    for (var value : values) {
      records.add(new Reading(records.size(), HOUR, bytes("meter"), bytes(value)));
    }
    return new Batch(PARTITION, records);
  }

  private static List<RecordWithoutOutput> dropped(List<InputRecord> records, int batchSize)
      throws Exception {
    var store = StateSnapshot.EMPTY.open();
    var dropped = new ArrayList<RecordWithoutOutput>();
    for (int from = 0; from < records.size(); from += batchSize) {
      var batch = new Batch(PARTITION, records.subList(from, from + batchSize));
      dropped.addAll(stage.process(batch, store).recordsWithoutOutput());
    }
    return dropped;
  }

  private static byte[] bytes(String text) {
    return text == null ? null : text.getBytes(UTF_8);
  }
}
