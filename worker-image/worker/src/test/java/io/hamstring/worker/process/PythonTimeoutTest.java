package io.hamstring.worker.process;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.StageType;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.worker.stage.sidecar.PythonStage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's timeout recipe in Python behind a {@code sort} stage, with real workers. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("nightly")
class PythonTimeoutTest {

  private static final int PARTITIONS = 2;
  private static final int ORDERS = 2_000;
  private static final long MINUTE = 60_000;
  private static final long TIMEOUT = 30 * MINUTE;

  @TempDir private Path folder;
  private final TestKafka kafka;
  private final String events;
  private final String sorted;
  private final String alerts;
  private final long start = System.currentTimeMillis() - 600 * MINUTE;

  /** The time of each expected alert, by order ID. */
  private final Map<String, Long> unpaid = new TreeMap<>();

  PythonTimeoutTest(TestKafka kafka) {
    this.kafka = kafka;
    events = kafka.createTopic(PARTITIONS);
    sorted = kafka.createTopic(PARTITIONS);
    alerts = kafka.createTopic(PARTITIONS);
  }

  @Test
  void timersFireOnceOnABacklogAndAfterAKillWithoutFurtherInput() throws Exception {
    long end = writeBacklog();
    var script = PythonStage.example("Timeout");
    var sort =
        settings(events, sorted, StageType.SORT, Map.of("lateness", "1s", "late", "forward"));
    var writer =
        new TimeChain.Upstream("sort", sort.stage().group(), List.of(events), sorted, true);
    var sortChain =
        new TimeChain(List.of(events), List.of(), List.of(sorted), 0, false, OptionalLong.empty());
    var readerChain =
        new TimeChain(List.of(), List.of(writer), List.of(), 0, false, OptionalLong.empty());
    try (var python = new PythonStage(folder, PythonStage.GENERATED, script).start();
        var sorter = worker("sort", sort, sortChain);
        var reader = worker("unpaid", sidecarSettings(python.port()), readerChain)) {
      advanceSortTo(end + 1);
      sorter.start();
      reader.start();
      awaitAlertsUntil(end + 1, reader);

      reader.process().kill();
      reader.awaitExitValue();
      reader.start();
      advanceSortTo(end + TIMEOUT);

      awaitAlertsUntil(end + TIMEOUT, reader);
    }
  }

  /** Writes orders and payments, and returns the timestamp of the last order, which is unpaid. */
  private long writeBacklog() {
    var random = new Random(1);
    var records = new ArrayList<ProducerRecord<String, String>>();
    for (int order = 0; order < ORDERS; order++) {
      var key = "o-" + order;
      long time = start + order * 5_000L;
      long delay = (1 + random.nextInt(40)) * MINUTE;
      records.add(event(key, time, "orders"));
      if (delay <= TIMEOUT) {
        records.add(event(key, time + delay, "payments"));
      }
      if (delay >= TIMEOUT) {
        unpaid.put(key, time + TIMEOUT);
      }
    }
    long end = start + ORDERS * 5_000L + TIMEOUT;
    records.add(event("last", end, "orders"));
    unpaid.put("last", end + TIMEOUT);
    records.sort(Comparator.comparing(ProducerRecord::timestamp));
    try (var producer =
        new KafkaProducer<>(clientProperties(), new StringSerializer(), new StringSerializer())) {
      records.forEach(producer::send);
    }
    return end;
  }

  private ProducerRecord<String, String> event(String key, long time, String source) {
    var record = new ProducerRecord<>(events, null, time, key, "{}");
    record.headers().add("source", TestKafka.bytes(source));
    return record;
  }

  /** Sets the time that the source reaches at its end, which is ahead by the sort's lateness. */
  private void advanceSortTo(long time) throws IOException {
    var next = Files.writeString(folder.resolve("next"), String.valueOf(time + 1_000));
    Files.move(next, folder.resolve("sort-rollout", TimeChain.FINAL_TIME_ENTRY), ATOMIC_MOVE);
  }

  private void awaitAlertsUntil(long time, TestWorkerProcess reader) {
    var expected =
        unpaid.entrySet().stream()
            .filter(alert -> alert.getValue() <= time)
            .map(alert -> alert.getKey() + " " + alert.getValue())
            .toList();
    await()
        .atMost(Duration.ofSeconds(90))
        .failFast(() -> assertThat(reader.process().isAlive()).as(reader::output).isTrue())
        .untilAsserted(
            () ->
                assertThat(kafka.records(alerts))
                    .as(reader::output)
                    .map(alert -> TestKafka.text(alert.key()) + " " + alert.timestamp())
                    .containsExactlyInAnyOrderElementsOf(expected));
  }

  private WorkerSettings sidecarSettings(int port) {
    var config = Map.<String, Object>of("sidecar", Map.of("port", port, "state", true));
    return settings(sorted, alerts, StageType.CUSTOM, config);
  }

  private WorkerSettings settings(
      String input, String output, StageType type, Map<String, Object> config) {
    return TestWorkerSettings.readingFrom(
            kafka.broker().bootstrapServers(), GroupProtocol.CONSUMER, input)
        .writingTo(output)
        .builder()
        .type(type)
        .config(config)
        .build();
  }

  /** Creates the stage's changelog and rollout ConfigMap, as the operator does. */
  private TestWorkerProcess worker(String name, WorkerSettings settings, TimeChain chain)
      throws Exception {
    var stage = settings.stage();
    var changelog = ChangelogTopics.name(stage.group(), stage.inputs().getFirst());
    try (var admin = Admin.create(clientProperties())) {
      var topic = new NewTopic(changelog, PARTITIONS, (short) 1).configs(ChangelogTopics.CONFIG);
      admin.createTopics(List.of(topic)).all().get();
    }
    var rollout = Files.createDirectory(folder.resolve(name + "-rollout"));
    Files.writeString(rollout.resolve(TimeChain.ENTRY), chain.format());
    return TestWorkerProcess.of(name + "-0", folder, settings)
        .withVariable(WorkerPodConstants.ROLLOUT_DIR, rollout.toString());
  }

  private Map<String, Object> clientProperties() {
    return Map.of("bootstrap.servers", kafka.broker().bootstrapServers());
  }
}
