package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.TcpRelay;
import io.hamstring.contract.records.SourceRecordIds;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests a worker whose only broker crashes and comes back. The broker is killed and not stopped: if
 * a single broker (4.4.0) shuts down normally, it may mark a transaction as complete without
 * writing its markers, which blocks readers forever.
 */
@Tag("slow")
class BrokerOutageTest {

  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final Timeouts SHORT =
      new Timeouts(
          Duration.ofMinutes(5),
          Duration.ofSeconds(45),
          Duration.ofSeconds(30),
          Duration.ofSeconds(3),
          Duration.ofSeconds(5),
          Duration.ofSeconds(30),
          Duration.ofSeconds(20));

  @TempDir Path folder;

  /**
   * The broker restarts with its data at another address, which the worker only finds through the
   * original bootstrap address.
   */
  @ParameterizedTest
  @Tag("nightly")
  @EnumSource
  void aWorkerReconnectsToBrokersWithNewAddresses(GroupProtocol protocol) throws Exception {
    var options = BrokerOptions.forTests(folder.resolve("broker"));
    try (var name = new TcpRelay(work -> new Thread(work).start());
        var before = TestKafka.start(options)) {
      name.forwardTo(before.broker().bootstrapServers());
      var in = before.createTopic(2);
      var out = before.createTopic(2);
      write(before, in);
      var settings =
          TestWorkerSettings.readingFrom(name.address(), protocol, in)
              .writingTo(out)
              .withProcessor(CopyProcessor.class)
              .withTimeouts(SHORT);
      try (var worker = TestWorkerProcess.of("w-0", folder, settings.settings()).start()) {
        await().atMost(PATIENCE).until(() -> sourceIds(before, out).size() > 0);
        before.broker().kill();

        try (var after = TestKafka.start(options)) {
          assertThat(after.broker().bootstrapServers())
              .isNotEqualTo(before.broker().bootstrapServers());
          name.forwardTo(after.broker().bootstrapServers());
          write(after, in);

          await().atMost(PATIENCE).until(() -> new TreeSet<>(sourceIds(after, out)).size() == 400);
          assertThat(sourceIds(after, out)).doesNotHaveDuplicates();
          assertThat(worker.process().isAlive()).isTrue();
        }
      }
    }
  }

  @Test
  void aWorkerSurvivesABrokerRestartWithoutLosingRecords() throws Exception {
    try (var kafka = TestKafka.start(folder.resolve("broker"))) {
      var in = kafka.createTopic(2);
      var out = kafka.createTopic(2);
      write(kafka, in);
      var settings =
          TestWorkerSettings.readingFrom(
                  kafka.broker().bootstrapServers(), GroupProtocol.CONSUMER, in)
              .writingTo(out)
              .withProcessor(CopyProcessor.class)
              .withTimeouts(SHORT);
      try (var worker = TestWorkerProcess.of("w-0", folder, settings.settings()).start()) {
        await().atMost(PATIENCE).until(() -> sourceIds(kafka, out).size() > 0);
        write(kafka, in);
        kafka.broker().kill();
        await().atMost(PATIENCE).until(() -> worker.httpStatus("/readyz") == 503);
        var liveInTheOutage = worker.httpStatus("/livez");

        kafka.broker().start();
        write(kafka, in);
        await().atMost(PATIENCE).until(() -> new TreeSet<>(sourceIds(kafka, out)).size() == 600);

        assertThat(liveInTheOutage).isEqualTo(200);
        assertThat(sourceIds(kafka, out)).hasSize(600).doesNotHaveDuplicates();
        assertThat(worker.process().isAlive()).isTrue();
        assertThat(worker.output()).contains("recovery began", "recovery ended");
        await().atMost(PATIENCE).until(() -> worker.httpStatus("/readyz") == 200);
      }
    }
  }

  private static void write(TestKafka kafka, String in) {
    for (int partition = 0; partition < 2; partition++) {
      kafka.write(
          in, partition, IntStream.range(0, 100).mapToObj(String::valueOf).toArray(String[]::new));
    }
  }

  private static List<String> sourceIds(TestKafka kafka, String out) {
    return kafka.records(out).stream()
        .map(record -> record.headers().lastHeader(SourceRecordIds.HEADER).value())
        .flatMap(header -> SourceRecordIds.parse(TestKafka.text(header)).recordIds().stream())
        .toList();
  }
}
