package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.records.SourceRecordIds;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kills real workers on a real broker and checks that each record has exactly one result. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class ExactlyOnceTest {

  private static final int PARTITIONS = 4;
  private static final Duration THRICE_THE_DEFAULT_HEARTBEAT = Duration.ofSeconds(15);
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  @TempDir Path folder;
  private final TestKafka kafka;
  private String in;
  private String out;

  ExactlyOnceTest(TestKafka kafka) {
    this.kafka = kafka;
  }

  @BeforeEach
  void makeTopics() {
    in = kafka.createTopic(PARTITIONS);
    out = kafka.createTopic(PARTITIONS);
  }

  @Test
  void aStoppedWorkerHasWrittenExactlyWhatItCommitted() throws Exception {
    write(500);
    try (var worker = worker("w-0", GroupProtocol.CONSUMER).start()) {
      eventually().until(() -> kafka.records(out).size() > 0);
      write(500);

      worker.process().terminate();

      assertThat(worker.awaitExitValue()).isZero();
      assertThat(worker.terminationMessage().get("instanceId").asText())
          .isEqualTo("hamstring_ns_w-0_1");
      var committed = new TreeSet<String>();
      kafka
          .committedOffsets(settings(GroupProtocol.CONSUMER).group(), in)
          .forEach(
              (partition, offset) ->
                  IntStream.range(0, (int) offset.offset())
                      .forEach(o -> committed.add(SourceRecordIds.recordId(in, partition, o))));
      assertThat(sourceIds()).doesNotHaveDuplicates();
      assertThat(new TreeSet<>(sourceIds())).isEqualTo(committed);
    }
  }

  @ParameterizedTest
  @Tag("nightly")
  @EnumSource
  void aRebalanceDuringALongBatchCompletesWithoutLosingTheMembership(GroupProtocol protocol)
      throws Exception {
    write(200);
    var gate = folder.resolve("gate");
    var reached = folder.resolve("gate" + CopyProcessor.REACHED);
    var config = settings(protocol).withConfig("gate", gate.toString());
    try (var first = TestWorkerProcess.of("w-0", folder, config.settings()).start();
        var second = TestWorkerProcess.of("w-1", folder, settings(protocol).settings())) {
      eventually().until(() -> Files.exists(reached));
      var began = Instant.now();
      second.start();
      eventually().until(() -> partitions(second) > 0);
      await()
          .atMost(PATIENCE)
          .until(() -> Instant.now().isAfter(began.plus(THRICE_THE_DEFAULT_HEARTBEAT)));
      var whileAtWork = first.report();

      Files.writeString(gate, "open");
      awaitAll(200);

      assertThat(partitions(first) + partitions(second)).isEqualTo(PARTITIONS);
      assertThat(whileAtWork.get("rebalances").get("lost").asInt()).isZero();
      assertThat(whileAtWork.get("memberId")).isEqualTo(first.report().get("memberId"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void aKillBeforeTheCommitLeavesNoOutputAndTheNextRestartContinues(GroupProtocol protocol)
      throws Exception {
    write(200);
    var reached = folder.resolve("reached");
    try (var worker = worker("w-0", protocol)) {
      worker
          .withVariable(HangBeforeCommitMain.REACHED, reached.toString())
          .start(HangBeforeCommitMain.class);
      eventually()
          .until(
              () -> {
                write(1);
                return Files.exists(reached);
              });
      var written = ends();
      var before = sourceIds();

      worker.process().kill();
      worker.awaitExitValue();
      worker.start();
      awaitAll(written);

      assertThat(before).hasSizeLessThan(written);
      assertThat(worker.report().get("restart").asLong()).isEqualTo(2);
    }
  }

  @Test
  void anotherWorkerTakesOverOnceTheKilledOneIsFenced() throws Exception {
    write(200);
    var reached = folder.resolve("reached");
    try (var killed = worker("w-0", GroupProtocol.CLASSIC);
        var survivor = worker("w-1", GroupProtocol.CLASSIC)) {
      killed
          .withVariable(HangBeforeCommitMain.REACHED, reached.toString())
          .start(HangBeforeCommitMain.class);
      eventually()
          .until(
              () -> {
                write(1);
                return Files.exists(reached);
              });
      killed.process().kill();
      killed.awaitExitValue();
      kafka.fenceProducer(killed.terminationMessage().get("transactionalId").asText());
      kafka.removeMember(
          settings(GroupProtocol.CLASSIC).group(),
          killed.terminationMessage().get("instanceId").asText());

      survivor.start();

      awaitAll(ends());
    }
  }

  private void awaitAll(int count) {
    eventually().until(() -> new TreeSet<>(sourceIds()).size() >= count);
    var ids = sourceIds();
    assertThat(ids).doesNotHaveDuplicates();
    assertThat(ids).hasSize(count);
    assertThat(ids).allMatch(id -> id.startsWith(in + "-"));
  }

  private static ConditionFactory eventually() {
    return await().atMost(PATIENCE).pollInterval(Duration.ofMillis(250));
  }

  private List<String> sourceIds() {
    return kafka.records(out).stream()
        .map(record -> record.headers().lastHeader(SourceRecordIds.HEADER).value())
        .flatMap(header -> SourceRecordIds.parse(TestKafka.text(header)).recordIds().stream())
        .toList();
  }

  private int partitions(TestWorkerProcess worker) throws Exception {
    return worker.httpStatus("/report") == 200 ? worker.report().get("partitions").size() : 0;
  }

  private int ends() {
    return kafka.records(in).size();
  }

  private void write(int records) {
    for (int partition = 0; partition < PARTITIONS; partition++) {
      var number = partition;
      kafka.write(
          in,
          partition,
          IntStream.range(0, Math.max(1, records / PARTITIONS))
              .mapToObj(i -> number + "/" + i)
              .toArray(String[]::new));
    }
  }

  private TestWorkerProcess worker(String pod, GroupProtocol protocol) throws Exception {
    return TestWorkerProcess.of(pod, folder, settings(protocol).settings());
  }

  private TestWorkerSettings settings(GroupProtocol protocol) {
    return TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), protocol, in)
        .writingTo(out)
        .withProcessor(CopyProcessor.class);
  }
}
