package io.hamstring.e2e.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the worker's image in a container with the restrictions of a hardened cluster. */
@Tag("slow")
class ImageTest {

  private static final Path IMAGE =
      Path.of("../../worker-image/worker/target/hamstring-worker-image.tar");
  private static final Path BILL_OF_MATERIALS =
      Path.of("../../worker-image/worker/target/image/app/bom.json");
  private static final Path CLASS_ARCHIVE =
      Path.of("../../worker-image/worker/target/image/app/classes.jsa");
  private static final TopicPartition IN = new TopicPartition("in", 0);
  private static final TopicPartition OUT = new TopicPartition("out", 0);
  private static final String GROUP = "hamstring_default_boxed_alerter";
  private static final int RECORDS = 20_000;

  @TempDir static Path folder;

  private static Podman podman;
  private static String image;

  @BeforeAll
  static void load() throws Exception {
    Podman.assumeImageAndPodman(IMAGE);
    podman = new Podman(Files.createDirectory(folder.resolve("podman")));
    image = podman.load(IMAGE);
  }

  @AfterAll
  static void clean() throws Exception {
    if (podman != null) {
      podman.close();
    }
  }

  @Test
  void stoppedWorkerCommitsItsOutputsAndExitsWithZero() throws Exception {
    try (var broker = BrokerProcess.start(BrokerOptions.forTests(folder.resolve("broker")));
        var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
      admin
          .createTopics(
              List.of(new NewTopic("in", 1, (short) 1), new NewTopic("out", 1, (short) 1)))
          .all()
          .get();
      sendRecords(broker.bootstrapServers());
      var container = podman.start(containerOptions(broker.bootstrapServers()), image);
      await()
          .atMost(Duration.ofMinutes(2))
          .failFast("the worker ended", () -> !isRunning(container))
          .until(() -> committedOffset(admin) > 0);

      podman.podman("stop", "-t", "60", container);

      assertThat(podman.podman("inspect", "-f", "{{.State.ExitCode}}", container).output().strip())
          .as(podman.podman("logs", container).output())
          .isEqualTo("0");
      assertThat(committedOffset(admin)).isBetween(1L, (long) RECORDS);
      assertThat(countOutputs(broker.bootstrapServers())).isEqualTo(committedOffset(admin));
      assertThat(Files.readString(folder.resolve("state/termination")))
          .contains("hamstring_default_boxed-0_1");
    }
  }

  @Test
  void outOfMemoryErrorIsLoggedAndEndsTheProcess() throws Exception {
    var result = podman.run(List.of("--env=JDK_JAVA_OPTIONS=-Xmx2m"), image, "config", "show");

    assertThat(result.exitCode()).as(result.output()).isEqualTo(3);
    assertThat(result.output()).contains("OutOfMemoryError");
  }

  /** The kubelet reports this as OOMKilled. */
  @Test
  void containerAboveItsMemoryLimitIsKilled() throws Exception {
    var options =
        List.of(
            "--memory=96m",
            "--memory-swap=96m",
            "--env=JDK_JAVA_OPTIONS=-Xms512m -Xmx512m -XX:+AlwaysPreTouch");

    var result = podman.run(options, image, "--version");

    assumeTrue(
        result.exitCode() != 0, "this kernel does not enforce the memory limits of containers");
    assertThat(result.exitCode()).as(result.output()).isEqualTo(137);
  }

  @Test
  void heapIsTwoThirdsOfTheMemoryLimit() throws Exception {
    var result =
        podman.run(
            List.of("--entrypoint=/opt/java/bin/java"),
            image,
            "-XX:Flags=jvm.flags",
            "-XX:+PrintFlagsFinal",
            "-version");

    assertThat(result.output()).containsPattern("MaxHeapSize += 26[0-9]{7} ");
  }

  @Test
  void classArchiveIsUsed() throws Exception {
    assumeTrue(Files.exists(CLASS_ARCHIVE), "the image was built without a class archive");

    var shared = podman.run(List.of("--env=JDK_JAVA_OPTIONS=-Xshare:on"), image, "--version");

    assertThat(shared.exitCode()).as(shared.output()).isZero();
  }

  @Test
  void imageHasNoShellAndHasVersionLabels() throws Exception {
    var shell = podman.run(List.of("--entrypoint=/bin/sh"), image, "-c", "true");
    var labels = podman.podman("inspect", "-f", "{{.Config.Labels}}", image);

    assertThat(shell.exitCode()).as(shell.output()).isNotZero();
    assertThat(labels.output()).contains("org.opencontainers.image.version:");
  }

  @Test
  void billOfMaterialsListsLibraries() throws Exception {
    assumeTrue(
        Files.exists(BILL_OF_MATERIALS),
        "Maven was offline and did not create the bill of materials");

    var bill = new ObjectMapper().readTree(Files.readString(BILL_OF_MATERIALS));

    assertThat(bill.path("bomFormat").asText()).isEqualTo("CycloneDX");
    assertThat(bill.path("components").findValuesAsText("name")).contains("kafka-clients");
  }

  private static boolean isRunning(String container) throws IOException, InterruptedException {
    return podman
        .podman("inspect", "-f", "{{.State.Status}}", container)
        .output()
        .contains("running");
  }

  private static List<String> containerOptions(String brokers) throws IOException {
    var everybody = PosixFilePermissions.fromString("rwxrwxrwx");
    var state = Files.createDirectory(folder.resolve("state"));
    Files.setPosixFilePermissions(state, everybody);
    var config =
        Files.writeString(
            folder.resolve("config.yaml"),
            """
            environment: {kafka_bootstrap_servers: "%s"}
            pipeline:
              namespace: default
              name: boxed
              stage:
                name: alerter
                type: alerter
                group: %s
                inputs: [in]
                outputs: [{topic: out, to: alerter}]
            """
                .formatted(brokers, GROUP));
    return List.of(
        "--volume=" + state + ":/var/lib/hamstring",
        "--volume=" + config + ":/etc/hamstring/config.yaml:ro",
        "--env=HAMSTRING_TERMINATION_LOG=/var/lib/hamstring/termination",
        "--env=HAMSTRING_HTTP_PORT=0",
        "--env=HAMSTRING_POD_NAME=boxed-0");
  }

  private static void sendRecords(String brokers) {
    try (var producer =
        new KafkaProducer<>(
            Map.<String, Object>of("bootstrap.servers", brokers, "linger.ms", "50"),
            new ByteArraySerializer(),
            new ByteArraySerializer())) {
      for (var n = 0; n < RECORDS; n++) {
        var alert = "{\"alert_id\":\"%d\",\"src_ip\":\"192.0.2.1\"}".formatted(n);
        producer.send(new ProducerRecord<>("in", alert.getBytes(StandardCharsets.UTF_8)));
      }
    }
  }

  private static long committedOffset(Admin admin) throws Exception {
    var offset =
        admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata().get().get(IN);
    return offset == null ? 0 : offset.offset();
  }

  /** Number of committed records in the output topic. */
  private static long countOutputs(String brokers) {
    try (var consumer =
        new KafkaConsumer<>(
            Map.<String, Object>of(
                "bootstrap.servers", brokers, "isolation.level", "read_committed"),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      consumer.assign(List.of(OUT));
      consumer.seekToBeginning(List.of(OUT));
      var end = consumer.endOffsets(List.of(OUT)).get(OUT);
      var seen = 0L;
      while (consumer.position(OUT) < end) {
        seen += consumer.poll(Duration.ofMillis(200)).count();
      }
      return seen;
    }
  }
}
