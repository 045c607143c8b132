package io.hamstring.e2e.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.e2e.scale.ContainerProcess;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the worker's image with {@code stateMemoryPercent: 50} under an enforced memory limit. A
 * second worker restores nearly full state while all its partitions have a backlog.
 */
@Tag("nightly")
@Tag("release")
class LargeStateTest {

  private static final Path IMAGE =
      Path.of(
          System.getProperty(
              "hamstring.worker.image",
              "../../worker-image/worker/target/hamstring-worker-image.tar"));
  private static final Duration TIMEOUT = Duration.ofMinutes(8);
  private static final int PARTITIONS = 12;

  /** The other partitions have nothing to restore, so they run during the restore. */
  private static final int PARTITIONS_WITH_STATE = 2;

  /** They take 96% of the state memory of the 1Gi pod, and 93% in the 2Gi pod. */
  private static final int KEYS_PER_GIB = 5_000_000;

  private static final int BACKLOG_RECORDS = 30_000;
  private static final int BACKLOG_VALUE_BYTES = 20_000;
  private static final int DUPLICATES = 20_000;

  @TempDir private Path folder;
  @AutoClose private Podman podman;
  @AutoClose private BrokerProcess broker;
  @AutoClose private Admin admin;
  private long sent;

  /** The manual's recipe, except that records without a key pass through. */
  public static final class Deduplicate implements StatefulRecordProcessor {
    @Override
    public void process(InputRecord event, StateStore seen, RecordOutput output) {
      if (event.key() == null) {
        output.send(null, event.value());
      } else if (seen.get(event.key()) == null) {
        seen.putText(event.key(), "seen", Duration.ofHours(1));
        output.send(event.key(), event.value());
      }
    }
  }

  /** Java selects the serial collector for the smallest supported pod, and G1 for the other. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void halfOfTheHeapIsRestoredDuringABacklog(int gibibytes) throws Exception {
    Podman.assumeImageAndPodman(IMAGE);
    podman = new Podman(Files.createDirectory(folder.resolve("podman")));
    var image = podman.load(IMAGE);
    broker = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("broker")));
    admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    var topics =
        List.of(
            new NewTopic("in", PARTITIONS, (short) 1),
            new NewTopic("out", 1, (short) 1),
            new NewTopic(ChangelogTopics.name("large", "in"), PARTITIONS, (short) 1));
    admin.createTopics(topics).all().get();
    int keys = gibibytes * KEYS_PER_GIB;

    send(keys, LargeStateTest::event);
    processAll(image, gibibytes);
    send(
        BACKLOG_RECORDS,
        i ->
            new ProducerRecord<>(
                "in", i % PARTITIONS, null, numbered(keys + i, BACKLOG_VALUE_BYTES)));
    send(DUPLICATES, i -> event((int) ((long) i * keys / DUPLICATES)));
    processAll(image, gibibytes);

    assertEachNumberOnce(keys + BACKLOG_RECORDS);
  }

  private static ProducerRecord<byte[], byte[]> event(int number) {
    var id = new UUID(new SplittableRandom(number).nextLong(), number).toString();
    return new ProducerRecord<>(
        "in", number % PARTITIONS_WITH_STATE, id.getBytes(UTF_8), numbered(number, Integer.BYTES));
  }

  private static byte[] numbered(int number, int bytes) {
    return ByteBuffer.allocate(bytes).putInt(number).array();
  }

  private void send(int count, IntFunction<ProducerRecord<byte[], byte[]>> records) {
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
      IntStream.range(0, count).mapToObj(records).forEach(producer::send);
    }
    sent += count;
  }

  private void processAll(String image, int gibibytes) throws Exception {
    var container = podman.start(containerOptions(gibibytes), image);
    var pid = podman.podman("inspect", "-f", "{{.State.Pid}}", container).output().strip();
    var process = new ContainerProcess(ProcessHandle.of(Long.parseLong(pid)).orElseThrow());
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofMillis(500))
        .until(() -> !process.handle().isAlive() || committed() == sent);

    assertThat(process.handle().isAlive())
        .as("%s", podman.podman("logs", "--tail=5", container).output())
        .isTrue();
    long resident = process.status("VmHWM") >> 10;
    System.out.printf("%dGi pod: at most %d MiB resident%n", gibibytes, resident);
    assertThat(resident).isLessThan(gibibytes << 10);
    podman.podman("stop", "-t", "60", container);
  }

  private long committed() throws Exception {
    var offsets = admin.listConsumerGroupOffsets("large").partitionsToOffsetAndMetadata().get();
    return offsets.values().stream().mapToLong(OffsetAndMetadata::offset).sum();
  }

  /** Streams the output, which does not fit in the test's heap. */
  private void assertEachNumberOnce(int count) {
    var settings =
        Map.<String, Object>of(
            "bootstrap.servers",
            broker.bootstrapServers(),
            "isolation.level",
            "read_committed",
            "auto.offset.reset",
            "earliest");
    var output = new TopicPartition("out", 0);
    var occurrences = new int[count];
    var bytes = new ByteArrayDeserializer();
    try (var consumer = new KafkaConsumer<>(settings, bytes, bytes)) {
      consumer.assign(List.of(output));
      long end = consumer.endOffsets(List.of(output)).get(output);
      long deadline = System.nanoTime() + TIMEOUT.toNanos();
      while (consumer.position(output) < end) {
        assertThat(deadline - System.nanoTime()).as("time left to read the output").isPositive();
        consumer
            .poll(Duration.ofMillis(100))
            .forEach(record -> occurrences[ByteBuffer.wrap(record.value()).getInt()]++);
      }
    }
    assertThat(IntStream.of(occurrences).distinct()).containsExactly(1);
  }

  private List<String> containerOptions(int gibibytes) throws IOException {
    var jar = StageJar.write(Deduplicate.class, folder.resolve("stage.jar"));
    var config =
        Files.writeString(
            folder.resolve("config.yaml"),
            """
            environment: {kafka_bootstrap_servers: "%s"}
            pipeline:
              namespace: default
              name: large
              stage: {name: large, group: large, type: custom, class_name: %s,
                      inputs: [in], outputs: [{topic: out}], state_memory_percent: 50}
            """
                .formatted(broker.bootstrapServers(), Deduplicate.class.getName()));
    var options = new ArrayList<>(Podman.memoryOptions(gibibytes + "g"));
    Collections.addAll(
        options,
        "--volume=" + config + ":/etc/hamstring/config.yaml:ro",
        "--volume=" + jar + ":/opt/hamstring/jars/stage.jar:ro",
        "--env=HAMSTRING_STATE_DIR=/tmp",
        "--env=HAMSTRING_TERMINATION_LOG=/tmp/termination",
        "--env=HAMSTRING_POD_IP=127.0.0.1",
        "--env=HAMSTRING_HTTP_PORT=0",
        "--env=HAMSTRING_POD_NAME=large");
    return options;
  }
}
