package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.recovery.runtime.WorkerThreads;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a partition with a long backlog does not delay the records of other partitions. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class PartitionFairnessTest {

  private static final int BACKLOG = 2_400;
  private static final int BATCH = 10;
  private static final long WORK_NANOS = 5_000_000;
  private static final long PACE_MILLIS = 33;

  /** The performance page has the measured value; a busy machine needs more time. */
  private static final long BOUND_MILLIS = Long.getLong("hamstring.fairness.bound", 2_000);

  @TempDir Path folder;
  private final TestKafka kafka;

  PartitionFairnessTest(TestKafka kafka) {
    this.kafka = kafka;
  }

  @Test
  void aLongBacklogDoesNotDelayOtherPartitions() throws Exception {
    var in = kafka.createTopic(3);
    var out = kafka.createTopic(3);
    kafka.write(in, 0, Collections.nCopies(BACKLOG, "old").toArray(String[]::new));
    var processor = new SlowProcessor(out);
    var settings = settings(in, out);
    var restartCounter = RestartCounter.openAndIncrement(folder, Instant.EPOCH);
    var incarnation = TestWorkerSettings.incarnation("pod");
    var writer = Executors.newSingleThreadScheduledExecutor();
    try (var workerThreads = new WorkerThreads(1)) {
      var processingLoop =
          new ProcessingLoop(
              settings,
              incarnation,
              new KafkaClientFactory(
                  settings, incarnation, restartCounter, new SimpleMeterRegistry()),
              processor,
              workerThreads,
              event -> {});
      var run = CompletableFuture.runAsync(processingLoop);
      await().atMost(Duration.ofSeconds(60)).until(() -> processor.old.get() > 0);
      writer.scheduleAtFixedRate(
          () -> List.of(1, 2).forEach(number -> kafka.write(in, number, "new")),
          0,
          PACE_MILLIS,
          TimeUnit.MILLISECONDS);

      await().atMost(Duration.ofSeconds(120)).until(() -> processor.old.get() == BACKLOG);
      writer.shutdownNow();
      processingLoop.stop();
      run.get(60, TimeUnit.SECONDS);
    } finally {
      writer.shutdownNow();
    }

    var waits = processor.waits();
    var p99 = waits.get(waits.size() * 99 / 100);
    System.out.println(
        "fairness: "
            + waits.size()
            + " records of other partitions waited p50 "
            + waits.get(waits.size() / 2)
            + " ms, p99 "
            + p99
            + " ms, at most "
            + waits.get(waits.size() - 1)
            + " ms");
    assertThat(waits).hasSizeGreaterThan(200);
    assertThat(p99).isLessThan(BOUND_MILLIS);
  }

  private WorkerSettings settings(String in, String out) {
    return TestWorkerSettings.readingFrom(
            kafka.broker().bootstrapServers(), GroupProtocol.CONSUMER, in)
        .writingTo(out)
        .builder()
        .batch(
            new BatchSettings(
                new BatchLimits(BATCH, Duration.ofMillis(50)),
                Map.of(),
                Map.of(),
                GroupCommit.DEFAULT))
        .build();
  }

  /** Takes 5 ms per record and measures how long new records waited. */
  private static final class SlowProcessor implements StageProcessor<Void> {

    final AtomicInteger old = new AtomicInteger();
    private final String out;
    private final List<Long> waits = Collections.synchronizedList(new ArrayList<>());

    SlowProcessor(String out) {
      this.out = out;
    }

    @Override
    public Result<Void> process(Batch batch, Void state) {
      var result = new Result.Builder();
      for (var record : batch.records()) {
        if (batch.partition().number() == 0) {
          old.incrementAndGet();
        } else {
          waits.add(System.currentTimeMillis() - record.timestamp());
        }
        LockSupport.parkNanos(WORK_NANOS);
        result.output(out, null, record.value(), record);
      }
      return result.build();
    }

    List<Long> waits() {
      return waits.stream().sorted().toList();
    }
  }
}
