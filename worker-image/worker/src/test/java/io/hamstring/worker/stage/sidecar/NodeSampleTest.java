package io.hamstring.worker.stage.sidecar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.ChildProcess;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.SidecarSettings;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordHeader;
import io.hamstring.stage.RecordWithoutOutput;
import io.hamstring.stage.StateSnapshot;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the Node.js sample on records whose keys repeat within a request. */
@Tag("slow")
class NodeSampleTest {

  private static final Partition PARTITION = new Partition("readings", 0);
  private static final long HOUR = Duration.ofHours(1).toMillis();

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
    int port;
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = socket.getLocalPort();
    }
    var command = new ProcessBuilder("node", "../../samples/node-sidecar/deduplicate.js");
    command.environment().put(WorkerPodConstants.SIDECAR_PORT_VARIABLE, String.valueOf(port));
    node = ChildProcess.start(command);
    var settings =
        SidecarSettings.of(
            Map.of(SidecarSettings.KEY, Map.of("port", port, "state", true, "values", "base64")));
    stage = new StatefulSidecarProcessor(new SidecarProcessor(settings, "x", List.of("out")));
    await().atMost(Duration.ofSeconds(60)).until(() -> stage.unreadyReason().isEmpty());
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
