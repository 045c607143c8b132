package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.records.SourceRecordIds;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Switches real workers between standby and active. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class StandbyTest {

  private static final String TOKEN = "correct-horse";
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path folder;

  private final TestKafka kafka;
  private String in;
  private String out;

  StandbyTest(TestKafka kafka) {
    this.kafka = kafka;
  }

  @BeforeEach
  void makeTopics() throws IOException {
    in = kafka.createTopic(2);
    out = kafka.createTopic(1);
    Files.writeString(folder.resolve("token"), TOKEN + "\n");
  }

  @Test
  void workersSwitchBetweenStandbyAndActiveOnRequest() throws Exception {
    try (var first = worker("dns-copy-a");
        var second = worker("dns-copy-b")) {
      awaitRole(first, "NONE", false);
      awaitRole(second, "NONE", false);
      assertThat(first.httpStatus("/livez")).isEqualTo(200);

      assertThat(sendRole(first, "active").statusCode()).isEqualTo(204);
      assertThat(sendRole(second, "standby").statusCode()).isEqualTo(204);
      awaitRole(first, "ACTIVE", true);
      awaitRole(second, "STANDBY", true);
      write(0, 50);
      awaitOutputs(50);
      assertThat(second.report().path("memberId").isNull()).isTrue();
      assertThat(second.report().path("partitions")).isEmpty();

      // A repeated request changes nothing.
      sendRole(first, "active");
      sendRole(second, "standby");
      assertThat(first.report().path("counters").path("recoveries")).isEmpty();

      var dead = first.report();
      first.process().kill();
      first.awaitExitValue();
      kafka.fenceProducer(dead.path("transactionalId").asText());
      kafka.removeMember(settings().group(), dead.path("instanceId").asText());
      sendRole(second, "active");
      write(50, 100);
      awaitOutputs(100);
      awaitRole(second, "ACTIVE", true);

      // The worker commits its current batches before it leaves the group.
      write(100, 400);
      sendRole(second, "standby");
      awaitRole(second, "STANDBY", true);
      assertThat(second.report().path("counters").path("aborts").asInt()).isZero();
      sendRole(second, "active");
      awaitOutputs(400);
      assertThat(sources()).doesNotHaveDuplicates().hasSize(400);
      assertThat(second.report().path("counters").path("recoveries")).isEmpty();

      sendRole(second, "standby");
      awaitRole(second, "STANDBY", true);
      second.process().terminate();
      assertThat(second.awaitExitValue()).isZero();
    }
  }

  @Test
  void aStandbyWarmsUpInATemporaryGroupAndLeavesNothingThere() throws Exception {
    try (var worker = worker("dns-copy-d")) {
      awaitRole(worker, "NONE", false);
      sendRole(worker, "standby");
      awaitRole(worker, "STANDBY", true);
      var warmUpGroup = settings().group() + "_rehearsal_dns-copy-d";
      var written = new AtomicInteger();

      await()
          .atMost(PATIENCE)
          .untilAsserted(
              () -> {
                int from = written.getAndAdd(10);
                write(from, from + 10);
                assertThat(worker.output()).contains("warm-up finished");
              });

      assertThat(worker.output()).doesNotContain("warm-up failed").contains("{\"batches\":1}");
      assertThat(kafka.memberCount(warmUpGroup)).isZero();
      assertThat(kafka.committedOffsets(warmUpGroup, in)).isEmpty();
      assertThat(kafka.committedOffsets(settings().group(), in)).isEmpty();
      assertThat(sources()).isEmpty();
      assertThat(worker.report().path("role").asText()).isEqualTo("STANDBY");

      sendRole(worker, "active");
      awaitOutputs(written.get());
    }
  }

  @Test
  void onlyValidRoleRequestsAreAccepted() throws Exception {
    try (var worker = worker("dns-copy-c")) {
      awaitRole(worker, "NONE", false);
      var incarnation = worker.report().path("instanceId").asText();
      var word = roleRequest(incarnation, "active");

      assertThat(worker.post("/role", null, word).statusCode()).isEqualTo(401);
      assertThat(worker.post("/role", "Basic " + TOKEN, word).statusCode()).isEqualTo(401);
      assertThat(worker.post("/role", "Bearer wrong", word).statusCode()).isEqualTo(403);
      assertThat(worker.post("/role", "Bearer " + TOKEN + "x", word).statusCode()).isEqualTo(403);
      assertThat(worker.httpStatus("/role")).isEqualTo(405);
      assertThat(worker.post("/report", "Bearer " + TOKEN, word).statusCode()).isEqualTo(405);

      assertThat(rejectionOf(worker, "active")).startsWith("400 the body must be a JSON object");
      assertThat(rejectionOf(worker, "[]")).startsWith("400 the body must be a JSON object");
      assertThat(rejectionOf(worker, "{\"role\": \"active\"}"))
          .startsWith("400 incarnation: must be the instanceId of a report, was missing");
      assertThat(rejectionOf(worker, roleRequest(incarnation, "ACTIVE")))
          .startsWith("400 role: must be active or standby, was \"ACTIVE\"");
      assertThat(rejectionOf(worker, "{\"incarnation\": \"" + incarnation + "\"}"))
          .startsWith("400 role: must be active or standby, was missing");
      assertThat(rejectionOf(worker, "{\"role\": 1, \"incarnation\": \"" + incarnation + "\"}"))
          .startsWith("400 role: must be active or standby, was 1");
      assertThat(rejectionOf(worker, " ".repeat(5_000) + word)).startsWith("413 ");
      assertThat(rejectionOf(worker, roleRequest(incarnation.replaceAll("1$", "2"), "active")))
          .startsWith("409 incarnation: this worker is now " + incarnation);
      assertThat(worker.report().path("role").asText()).isEqualTo("NONE");

      // A replaced token is effective immediately. Without a token, all requests are rejected.
      Files.writeString(folder.resolve("token"), "another");
      assertThat(worker.post("/role", "Bearer " + TOKEN, word).statusCode()).isEqualTo(403);
      assertThat(worker.post("/role", "Bearer another", word).statusCode()).isEqualTo(204);
      Files.delete(folder.resolve("token"));
      assertThat(worker.post("/role", "Bearer another", word).statusCode()).isEqualTo(403);
      assertThat(worker.output()).doesNotContain("another").doesNotContain(TOKEN);
    }
  }

  private TestWorkerProcess worker(String pod) throws IOException {
    return TestWorkerProcess.of(pod, folder, standbySettings())
        .withVariable(WorkerPodConstants.ROLE_TOKEN_FILE, folder.resolve("token").toString())
        .start();
  }

  private WorkerSettings standbySettings() {
    return settings().builder().startsAsStandby(true).build();
  }

  private TestWorkerSettings settings() {
    return TestWorkerSettings.readingFrom(
            kafka.broker().bootstrapServers(), GroupProtocol.CONSUMER, in)
        .writingTo(out)
        .withProcessor(CopyProcessor.class);
  }

  private void awaitRole(TestWorkerProcess worker, String role, boolean ready) {
    await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .untilAsserted(
            () -> {
              JsonNode report = worker.report();
              assertThat(report.path("role").asText()).isEqualTo(role);
              assertThat(report.path("ready").asBoolean()).isEqualTo(ready);
              assertThat(report.path("state").asText()).isEqualTo("RUNNING");
            });
  }

  private HttpResponse<String> sendRole(TestWorkerProcess worker, String role) throws IOException {
    return worker.post(
        "/role", "Bearer " + TOKEN, roleRequest(worker.report().path("instanceId").asText(), role));
  }

  private static String roleRequest(String incarnation, String role) {
    return "{\"incarnation\": \"" + incarnation + "\", \"role\": \"" + role + "\"}";
  }

  private static String rejectionOf(TestWorkerProcess worker, String body) throws IOException {
    var answer = worker.post("/role", "Bearer " + TOKEN, body);
    return answer.statusCode() + " " + answer.body();
  }

  private void write(int from, int to) {
    for (int partition = 0; partition < 2; partition++) {
      int parity = partition;
      kafka.write(
          in,
          partition,
          IntStream.range(from, to)
              .filter(value -> value % 2 == parity)
              .mapToObj(Integer::toString)
              .toArray(String[]::new));
    }
  }

  private void awaitOutputs(int count) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(sources()).hasSize(count));
  }

  private List<String> sources() {
    return kafka.records(out).stream()
        .map(record -> record.headers().lastHeader(SourceRecordIds.HEADER).value())
        .map(header -> new String(header, StandardCharsets.UTF_8))
        .toList();
  }
}
