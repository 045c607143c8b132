package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.recovery.runtime.WorkerThreads;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the whole processing loop with real brokers, in situations that differ by release. */
abstract class ProcessingLoopConformance {

  private static final Duration POLL = Duration.ofMillis(20);

  @TempDir Path folder;
  private final RecordingProcessor processor = new RecordingProcessor();
  private TestKafka kafka;

  abstract TestKafka startBroker();

  abstract GroupProtocol protocol();

  @BeforeEach
  void start() {
    kafka = startBroker();
  }

  @Test
  void anUnstableOffsetDelaysOnlyItsPartition() throws Exception {
    var in = kafka.createTopic(2);
    var settings =
        TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), protocol(), in);
    kafka.setCommittedOffset(settings.group(), in, 0, 0);
    kafka.setCommittedOffset(settings.group(), in, 1, 1);
    kafka.write(in, 0, "waits");
    kafka.write(in, 1, "old", "new");
    try (var deadWorker = kafka.beginTransaction(in, 0)) {
      deadWorker.sendOffsetsToTransaction(
          Map.of(new TopicPartition(in, 0), new OffsetAndMetadata(0)),
          kafka.nonMemberOf(settings.group()));

      run(
          settings,
          loop -> {
            eventually(() -> assertThat(processor.values).containsExactly("new"));
            kafka.write(in, 1, "newer");
            eventually(() -> assertThat(processor.values).containsExactly("new", "newer"));
            eventually(
                () ->
                    assertThat(loop.report().partitions())
                        .filteredOn(partition -> partition.partition() == 0)
                        .allMatch(partition -> partition.waitsFor(WaitReason.UNSTABLE_OFFSET)));

            deadWorker.abortTransaction();

            eventually(() -> assertThat(processor.values).containsExactly("new", "newer", "waits"));
          });
    }
  }

  @Test
  void aTopicRecreatedWhileTheWorkerWasFrozenIsReadFromItsStart() throws Exception {
    var in = kafka.createTopic(1);
    var settings =
        TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), protocol(), in);
    kafka.write(in, 0, "a", "b", "c");

    run(
        settings,
        loop -> {
          eventually(() -> assertThat(processor.values).hasSize(3));
          kafka.write(in, 0, "freeze");
          eventually(() -> assertThat(processor.values).hasSize(4));
          kafka.recreateTopic(in, 1);
          kafka.write(in, 0, "1", "2", "3", "4", "5", "6");
          // The worker takes a pause of more than two seconds for a frozen process.
          assertThat(processor.mayContinue.await(2, TimeUnit.SECONDS)).isFalse();
          processor.mayContinue.countDown();

          eventually(() -> assertThat(processor.values).endsWith("6"));
        });

    assertThat(processor.values)
        .containsExactly("a", "b", "c", "freeze", "1", "2", "3", "4", "5", "6");
  }

  @Test
  void aTopicRecreatedWithoutANoticeablePauseIsWrittenOnce() throws Exception {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1);
    // The consumer cannot fetch between the creation of the topic and its first records.
    var settings =
        TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), protocol(), in)
            .writingTo(out)
            .withConsumer(Map.of("retry.backoff.ms", "1000"));
    kafka.write(in, 0, "a", "b");
    try (var worker = RunningWorker.copying(settings, folder)) {
      worker.awaitRecordsIn(2);
      kafka.recreateTopic(in, 1);
      kafka.writeBatch(in, 0, "1", "2", "3", "4");
      worker.awaitReport(
          report ->
              report.counters().recordsIn() > 2
                  && report.partitions().stream().anyMatch(one -> one.committed() == 4));
    }

    assertThat(kafka.values(out)).containsExactly("a", "b", "1", "2", "3", "4");
  }

  @Test
  void aWorkerSharesAGroupWithMembersThatUseAnotherAssignor() throws Exception {
    var in = kafka.createTopic(2);
    var settings =
        TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), protocol(), in);
    try (var old = memberWithRangeAssignor(settings.group())) {
      old.subscribe(List.of(in));
      eventually(
          () -> {
            old.poll(POLL);
            assertThat(old.assignment()).hasSize(2);
          });

      run(
          settings,
          loop -> {
            eventually(
                () -> {
                  old.poll(POLL);
                  assertThat(loop.report().partitions()).hasSize(1);
                });
            old.unsubscribe();
            kafka.write(in, 0, "a");
            kafka.write(in, 1, "b");
            // A rebalance can make the worker process a record again.
            eventually(() -> assertThat(processor.values).contains("a", "b"));
            old.subscribe(List.of(in));
            eventually(
                () -> {
                  old.poll(POLL);
                  assertThat(old.assignment()).hasSize(1);
                });
          });
    }
  }

  private KafkaConsumer<byte[], byte[]> memberWithRangeAssignor(String group) {
    return new KafkaConsumer<>(
        Map.of(
            "bootstrap.servers",
            kafka.broker().bootstrapServers(),
            "group.id",
            group,
            "heartbeat.interval.ms",
            100,
            "partition.assignment.strategy",
            RangeAssignor.class.getName()),
        new ByteArrayDeserializer(),
        new ByteArrayDeserializer());
  }

  private static void eventually(ThrowingRunnable assertion) {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(20))
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(assertion);
  }

  private interface Steps {
    void run(ProcessingLoop loop) throws Exception;
  }

  /** Runs the steps while a worker reads the topic. */
  private void run(TestWorkerSettings testSettings, Steps steps) throws Exception {
    var settings = testSettings.settings();
    var incarnation = TestWorkerSettings.incarnation("pod");
    var clientFactory =
        new KafkaClientFactory(
            settings,
            incarnation,
            RestartCounter.openAndIncrement(folder, Instant.EPOCH),
            new SimpleMeterRegistry());
    try (var workerThreads = new WorkerThreads(1)) {
      var processingLoop =
          new ProcessingLoop(
              settings, incarnation, clientFactory, processor, workerThreads, event -> {});
      var thread = new Thread(processingLoop, "loop");
      thread.start();
      try {
        steps.run(processingLoop);
      } finally {
        processor.mayContinue.countDown();
        processingLoop.stop();
        thread.join(Duration.ofSeconds(60).toMillis());
      }
    }
  }

  /** Remembers all values, and stops the loop thread at the value {@code freeze}. */
  private static final class RecordingProcessor implements StageProcessor<Void> {

    final List<String> values = new CopyOnWriteArrayList<>();
    final CountDownLatch mayContinue = new CountDownLatch(1);

    @Override
    public boolean isNonBlocking() {
      return true;
    }

    @Override
    public Result<Void> process(Batch batch, Void state) throws InterruptedException {
      for (var record : batch.records()) {
        var value = new String(record.value(), StandardCharsets.UTF_8);
        values.add(value);
        if (value.equals("freeze")) {
          mayContinue.await();
        }
      }
      return new Result.Builder().build();
    }
  }
}
