package io.hamstring.e2e.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.CommittedRecords;
import io.hamstring.broker.PostgresServer;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.e2e.scale.ContainerProcess;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateSnapshot;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the worker's image with a backlog under the default memory limit. The JVM and the C library
 * size themselves as on a node with 64 cores.
 */
@Tag("nightly")
@Tag("release")
class LargeNodeTest {

  private static final Path IMAGE =
      Path.of(
          System.getProperty(
              "hamstring.worker.image",
              "../../worker-image/worker/target/hamstring-worker-image.tar"));
  private static final int PARTITIONS = 6;

  /** A default worker has 61.4 MiB for state. */
  private static final long STATE_BYTES = 60 << 20;

  private static final int VALUE_BYTES = 200;
  private static final int PAYMENTS = 600_000;
  private static final String SCHEMA =
      """
      {"type": "record", "name": "Payment", "fields": [
        {"name": "note", "type": "string"},
        {"name": "amount", "type": {"type": "bytes", "logicalType": "decimal", "precision": 12, "scale": 2}}]}""";

  @TempDir static Path folder;

  private static Podman podman;
  private static BrokerProcess broker;
  private static Admin admin;
  private static String image;
  private static Path jar;

  /** Counts equal values, and forwards each one when it comes for the fourth time. */
  public static final class Count implements StatefulRecordProcessor {
    @Override
    public void process(InputRecord record, StateStore store, RecordOutput output) {
      var key = record.text().strip();
      var known = store.get(key);
      var value = known == null ? new byte[VALUE_BYTES] : known.clone();
      if (++value[0] == 4) {
        output.send(null, key);
      }
      store.put(key, value);
    }
  }

  @BeforeAll
  static void load() throws Exception {
    Podman.assumeImageAndPodman(IMAGE);
    podman = new Podman(Files.createDirectory(folder.resolve("podman")));
    image = podman.load(IMAGE);
    broker = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("broker")));
    admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    jar = StageJar.write(Count.class, folder.resolve("stage.jar"));
  }

  @AfterAll
  static void clean() throws Exception {
    if (podman != null) {
      podman.close();
    }
    if (admin != null) {
      admin.close();
      broker.close();
    }
  }

  @Test
  void fullStateIsBuiltAndRestored() throws Exception {
    createTopics("counts", "fourth", ChangelogTopics.name("counts", "counts"));
    var stage =
        "type: custom, class_name: %s, outputs: [{topic: fourth}]".formatted(Count.class.getName());

    int count = keysThatFillTheStores();

    for (int run = 1; run <= 2; run++) {
      write("counts", 2 * count, number -> (number % count + " ".repeat(300)).getBytes(UTF_8));
      runUntil("counts", stage, run * 2L * count, 352);
    }

    var keys =
        CommittedRecords.of(broker.bootstrapServers(), "fourth").stream()
            .map(record -> new String(record.value(), UTF_8))
            .toList();
    assertThat(keys.stream().distinct().count()).isEqualTo(keys.size()).isEqualTo(count);
  }

  /** A multiple of the partition count, so that each key stays in one partition. */
  private static int keysThatFillTheStores() {
    var store = StateSnapshot.EMPTY.open();
    int keys = 0;
    while (keys % PARTITIONS != 0 || store.snapshot().totals().memory() < STATE_BYTES) {
      store.put(Integer.toString(keys++), new byte[VALUE_BYTES]);
    }
    return keys;
  }

  @Test
  void avroIsWrittenIntoATable() throws Exception {
    createTopics("payments");
    write("payments", PAYMENTS, LargeNodeTest::payment);
    var registry = startRegistry();
    try (var database = new PostgresServer("secret").with("fsync", "off")) {
      database.start();
      database.query("postgres", "CREATE TABLE payments (note text, amount numeric)");
      var stage =
          """
          type: sql with a schema registry, schema_registry: {url: "http://127.0.0.1:%d", reads_values: true}, \
          config: {url: "%s", username: postgres, passwordFile: password, \
          statement: "INSERT INTO payments VALUES (:value.note, :value.amount)"}"""
              .formatted(registry.getAddress().getPort(), database.url("postgres"));

      runUntil("payments", stage, PAYMENTS, 236);

      var totals =
          "SELECT count(*), count(DISTINCT amount) FILTER (WHERE note = 'order ' || (100 * amount)::int) FROM payments";
      assertThat(database.query("postgres", totals))
          .isEqualToIgnoringNewLines(PAYMENTS + "|" + PAYMENTS);
    } finally {
      registry.stop(0);
    }
  }

  /** The ID of the schema, and both fields. Avro writes a short length as twice its value. */
  private static byte[] payment(int cents) {
    var note = ("order " + cents).getBytes(UTF_8);
    var record = ByteBuffer.allocate(11 + note.length).put((byte) 0).putInt(1);
    record.put((byte) (2 * note.length)).put(note);
    return record.put((byte) (2 * Integer.BYTES)).putInt(cents).array();
  }

  private static HttpServer startRegistry() throws IOException {
    var response = new ObjectMapper().writeValueAsBytes(Map.of("id", 1, "schema", SCHEMA));
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
          }
        });
    server.start();
    return server;
  }

  private static void createTopics(String... names) throws Exception {
    for (var name : names) {
      admin.createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 1))).all().get();
    }
  }

  private static void write(String topic, int count, IntFunction<byte[]> values) {
    var settings =
        Map.<String, Object>of(
            "bootstrap.servers",
            broker.bootstrapServers(),
            "batch.size",
            128 << 10,
            "max.in.flight.requests.per.connection",
            1);
    var bytes = new ByteArraySerializer();
    try (var producer = new KafkaProducer<>(settings, bytes, bytes)) {
      for (int number = 0; number < count; number++) {
        producer.send(new ProducerRecord<>(topic, number % PARTITIONS, null, values.apply(number)));
      }
    }
  }

  /**
   * Runs a worker, whose stage, group and input have this name, until it has committed the records.
   */
  private static void runUntil(String name, String stage, long records, int maxMebibytes)
      throws Exception {
    var container = podman.start(containerOptions(name, stage), image);
    var pid = podman.podman("inspect", "-f", "{{.State.Pid}}", container).output().strip();
    var process = new ContainerProcess(ProcessHandle.of(Long.parseLong(pid)).orElseThrow());
    var compilers = new IntSummaryStatistics();
    await()
        .pollInSameThread()
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofMillis(500))
        .until(
            () -> {
              if (!process.handle().isAlive()) {
                return true;
              }
              compilers.accept(process.compilerThreads().size());
              return committed(name) == records;
            });

    assertThat(process.handle().isAlive())
        .as(
            "%s%s",
            podman.podman("ps", "-a").output(),
            podman.podman("logs", "--tail=5", container).output())
        .isTrue();
    // The kernel can reclaim mapped files, and may charge them to another container.
    long files = process.status("RssFile") >> 10;
    long resident = (process.status("VmHWM") >> 10) - files;
    long reserved = process.status("VmPeak") >> 10;
    System.out.printf("%s: at most %d MiB, plus %d MiB of mapped files%n", name, resident, files);
    podman.podman("stop", "-t", "60", container);

    var peaks = new SoftAssertions();
    peaks.assertThat(resident).as("resident MiB, without files").isLessThanOrEqualTo(maxMebibytes);
    // Few real cores do not fill all arenas and compilers, so these two are bounded as well.
    peaks.assertThat(reserved).as("reserved MiB, with 64 for each arena").isLessThan(2_400);
    peaks.assertThat(compilers.getMax()).as("compiler threads").isEqualTo(2);
    peaks.assertAll();
  }

  private static long committed(String group) throws Exception {
    var offsets = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
    return offsets.values().stream().mapToLong(OffsetAndMetadata::offset).sum();
  }

  private static List<String> containerOptions(String name, String stage) throws IOException {
    var password = Files.writeString(folder.resolve("password"), "secret");
    var config =
        Files.writeString(
            folder.resolve(name + ".yaml"),
            """
            environment: {kafka_bootstrap_servers: "%s"}
            pipeline:
              namespace: default
              name: large
              stage: {name: %2$s, group: %2$s, inputs: [%2$s], %3$s}
            """
                .formatted(broker.bootstrapServers(), name, stage));
    return List.of(
        // Under the limit, Java chooses this collector itself.
        "--env=JAVA_TOOL_OPTIONS=-XX:ActiveProcessorCount=64"
            + (Podman.LIMITS_MEMORY ? "" : " -XX:+UseSerialGC"),
        // This allows eight arenas for each core, unless the image sets a maximum.
        "--env=MALLOC_ARENA_TEST=512",
        "--volume=" + config + ":/etc/hamstring/config.yaml:ro",
        "--volume=" + password + ":/etc/hamstring/password:ro",
        "--volume=" + jar + ":/opt/hamstring/jars/stage.jar:ro",
        "--env=HAMSTRING_SECRETS_DIR=/etc/hamstring",
        "--env=HAMSTRING_STATE_DIR=/tmp",
        "--env=HAMSTRING_TERMINATION_LOG=/tmp/termination",
        "--env=HAMSTRING_POD_IP=127.0.0.1",
        "--env=HAMSTRING_HTTP_PORT=0",
        "--env=HAMSTRING_POD_NAME=large-" + name);
  }
}
