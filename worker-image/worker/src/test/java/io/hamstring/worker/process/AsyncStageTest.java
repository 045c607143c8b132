package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs a stage that starts blocking tasks without an executor of its own. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class AsyncStageTest {

  private static final int TASKS = 16;

  @TempDir Path folder;

  /** Sends whether all its tasks ran at the same time. */
  public static final class FanOut implements RecordProcessor {

    @Override
    public void process(InputRecord record, RecordOutput output) throws InterruptedException {
      var started = new CountDownLatch(TASKS);
      var responses = new Semaphore(0);
      for (int task = 0; task < TASKS; task++) {
        CompletableFuture.runAsync(
            () -> {
              started.countDown();
              responses.acquireUninterruptibly();
            });
      }
      boolean allRun = started.await(20, TimeUnit.SECONDS);
      responses.release(TASKS);
      output.send(record.key(), String.valueOf(allRun));
    }
  }

  @Test
  void theTasksRunConcurrentlyOnOneCore(TestKafka kafka) throws Exception {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1);
    kafka.write(in, 0, "a");
    var settings =
        TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), GroupProtocol.CLASSIC, in)
            .writingTo(out)
            .withProcessor(FanOut.class);
    var options = List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:ActiveProcessorCount=1");

    try (var worker =
        TestWorkerProcess.of("w-0", folder, settings.settings()).withJvmOptions(options)) {
      worker.start();
      await().atMost(Duration.ofMinutes(1)).until(() -> !kafka.values(out).isEmpty());
    }

    assertThat(kafka.values(out)).containsExactly("true");
  }
}
