package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.hamstring.broker.ChildProcess;
import io.hamstring.contract.names.ChangelogSettings;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Python example with state beside a real worker, and kills both. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("nightly")
class PythonLedgerTest {

  private static final Path SCRIPT = Path.of("../../samples/sidecar/ledger.py");
  private static final int PARTITIONS = 2;
  private static final int ACCOUNTS = 200;

  @TempDir Path folder;
  private final TestKafka kafka;
  private final String in;
  private final String out;
  private final String deadLetters;
  private final Random random = new Random(1);
  private final Map<String, Long> balances = new HashMap<>();
  private final Map<String, List<String>> expected = new HashMap<>();
  private final List<String> invalid = new ArrayList<>();
  private int written;

  PythonLedgerTest(TestKafka kafka) {
    this.kafka = kafka;
    in = kafka.createTopic(PARTITIONS);
    out = kafka.createTopic(PARTITIONS);
    deadLetters = kafka.createTopic(1);
  }

  @Test
  void eachBalanceIsExactAfterKillsOfWorkerAndSidecar() throws Exception {
    int port = freePort();
    var settings = settings(port);
    var group = settings.stage().group();
    createChangelog(group);
    var reached = folder.resolve("reached");
    var python = python(port);
    try (var worker = TestWorkerProcess.of("w-0", folder, settings)) {
      pay(300);
      worker.start();
      eventually(worker).until(() -> committed(group) == written);
      python.kill();
      pay(1_000);
      eventually(worker).until(() -> worker.httpStatus("/readyz") != 200);
      worker.process().kill();
      worker.awaitExitValue();

      python = python(port);
      worker
          .withVariable(HangBeforeCommitMain.REACHED, reached.toString())
          .start(HangBeforeCommitMain.class);
      eventually(worker)
          .until(
              () -> {
                pay(20);
                return Files.exists(reached);
              });
      worker.process().kill();
      worker.awaitExitValue();
      assertThat(committed(group)).isLessThan(written);

      worker.start();
      eventually(worker).until(() -> committed(group) == written);
      eventually(worker).untilAsserted(() -> assertThat(outputsByAccount()).isEqualTo(expected));
      assertThat(kafka.values(deadLetters)).containsExactlyInAnyOrderElementsOf(invalid);
    } finally {
      python.kill();
    }
  }

  /** In a pipeline, the operator does this. */
  private void createChangelog(String group) throws Exception {
    var changelog =
        new NewTopic(ChangelogTopics.name(group, in), PARTITIONS, (short) 1)
            .configs(ChangelogSettings.PREFERRED.values());
    try (var admin = Admin.create(clientProperties())) {
      admin.createTopics(List.of(changelog)).all().get();
    }
  }

  private Map<String, Object> clientProperties() {
    return Map.of("bootstrap.servers", kafka.broker().bootstrapServers());
  }

  /** A quarter of the payments belongs to one account, and a few are invalid. */
  private void pay(int payments) {
    try (var producer =
        new KafkaProducer<>(clientProperties(), new StringSerializer(), new StringSerializer())) {
      for (int i = 0; i < payments; i++) {
        var account = "account-" + (random.nextInt(4) == 0 ? 0 : random.nextInt(ACCOUNTS));
        long cents = random.nextInt(2_000) - 500;
        var payment = "{\"cents\":" + cents + "}";
        if (++written % 250 == 0) {
          payment = "{\"euros\":" + written + "}";
          invalid.add(payment);
        } else {
          expected
              .computeIfAbsent(account, key -> new ArrayList<>())
              .add("{\"balance\":" + balances.merge(account, cents, Long::sum) + "}");
        }
        producer.send(new ProducerRecord<>(in, account, payment));
      }
    }
  }

  private Map<String, List<String>> outputsByAccount() {
    var outputs = new HashMap<String, List<String>>();
    for (var record : kafka.records(out)) {
      outputs
          .computeIfAbsent(TestKafka.text(record.key()), key -> new ArrayList<>())
          .add(TestKafka.text(record.value()));
    }
    return outputs;
  }

  private long committed(String group) {
    return kafka.committedOffsets(group, in).values().stream()
        .mapToLong(OffsetAndMetadata::offset)
        .sum();
  }

  private WorkerSettings settings(int port) {
    return TestWorkerSettings.readingFrom(
            kafka.broker().bootstrapServers(), GroupProtocol.CONSUMER, in)
        .writingTo(out)
        .withDeadLetterTopic(deadLetters)
        .builder()
        .name("ledger")
        .concurrency(PARTITIONS)
        .config(Map.of("sidecar", Map.of("port", port, "state", true)))
        .build();
  }

  private static ChildProcess python(int port) {
    var command = new ProcessBuilder("python3", SCRIPT.toString());
    command.environment().put(WorkerPodConstants.SIDECAR_PORT_VARIABLE, String.valueOf(port));
    try {
      return ChildProcess.start(command.redirectError(ProcessBuilder.Redirect.DISCARD));
    } catch (IOException absent) {
      return abort("there is no python3: " + absent.getMessage());
    }
  }

  private static ConditionFactory eventually(TestWorkerProcess worker) {
    return await()
        .atMost(Duration.ofSeconds(60))
        .failFast(() -> assertThat(worker.process().isAlive()).as(worker::output).isTrue());
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
