package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that a worker with a large backlog does not waste CPU time while it waits for a slow
 * batch.
 */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class BusyWaitingTest {

  /** More records than the worker accepts from its consumer, so that the consumer keeps some. */
  private static final int BACKLOG = 20_000;

  private static final Duration WATCHED = Duration.ofSeconds(2);

  @TempDir Path folder;
  private final TestKafka kafka;

  BusyWaitingTest(TestKafka kafka) {
    this.kafka = kafka;
  }

  /** With the consumer protocol, polling a paused consumer once used more than half a CPU. */
  @ParameterizedTest
  @EnumSource
  void waitingForASlowBatchUsesLittleCpuTime(GroupProtocol protocol) throws Exception {
    var in = kafka.createTopic(1);
    kafka.write(
        in, 0, Collections.nCopies(BACKLOG, "a record of some length").toArray(String[]::new));
    var settings =
        TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), protocol, in).settings();
    var restartCounter = RestartCounter.openAndIncrement(folder, Instant.EPOCH);
    var incarnation = TestWorkerSettings.incarnation("pod");
    var processor = new BlockingProcessor();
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
      var loop = new Thread(processingLoop, "loop");
      loop.start();
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> processingLoop.report().partitions().stream().anyMatch(p -> p.paused()));

      var used = used(loop, WATCHED);

      processor.released.countDown();
      processingLoop.stop();
      loop.join(Duration.ofSeconds(60).toMillis());
      assertThat(used).isLessThan(WATCHED.dividedBy(2));
    }
  }

  /** The CPU time that a thread uses during a period. */
  private static Duration used(Thread thread, Duration meanwhile) throws InterruptedException {
    var threads = ManagementFactory.getThreadMXBean();
    long before = threads.getThreadCpuTime(thread.threadId());
    new CountDownLatch(1).await(meanwhile.toMillis(), TimeUnit.MILLISECONDS);
    return Duration.ofNanos(threads.getThreadCpuTime(thread.threadId()) - before);
  }

  private static final class BlockingProcessor implements StageProcessor<Void> {

    final CountDownLatch released = new CountDownLatch(1);

    @Override
    public Result<Void> process(Batch batch, Void state) throws InterruptedException {
      released.await();
      return new Result.Builder().build();
    }
  }
}
