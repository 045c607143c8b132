package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class ParallelRecordsLibraryTest {

  private static final int THREADS = 32;

  @TempDir Path folder;

  @Test
  void callsOfOnePartitionOverlapAndTheirOutputsKeepTheOrder(TestKafka kafka) throws IOException {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1);
    var values = IntStream.range(0, 200).mapToObj(String::valueOf).toArray(String[]::new);
    kafka.write(in, 0, values);
    var allAreRunning = new CountDownLatch(THREADS);
    var registry = new SimpleMeterRegistry();

    try (var processor =
        ExactlyOnceProcessor.builder(kafka.broker().bootstrapServers(), in)
            .from(in)
            .to(out)
            .stateFolder(folder)
            .metrics(registry)
            .parallelRecords(THREADS)
            .start(
                (record, output) -> {
                  allAreRunning.countDown();
                  allAreRunning.await();
                  output.send(null, record.value());
                })) {
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> processor.report().counters().recordsIn() == values.length);
    }

    assertThat(kafka.values(out)).containsExactly(values);
    assertThat(registry.get("hamstring.worker.batch.duration").timer().count())
        .isEqualTo(values.length);
  }

  @Test
  void stateAndImpossibleLimitsAreRefused() {
    var builder = ExactlyOnceProcessor.builder("localhost:1", "g").from("in");

    assertThatIllegalArgumentException().isThrownBy(() -> builder.parallelRecords(0));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.parallelRecords(1_025));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.maxRecordsPerSecond(0));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.parallelRecords(2).startWithState((record, store, output) -> {}))
        .withMessageContaining("parallelRecords cannot be used for a stage with state");
  }
}
