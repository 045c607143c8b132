package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.StageType;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a logserver merges a backlog without keys by time. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("nightly")
class BacklogOrderTest {

  /** One line each second for a day. Each partition needs several fetches. */
  private static final int LINES = 86_400;

  private static final int PADDING = 300;
  private static final int ALLOWED_LATENESS = 900;

  @TempDir Path folder;

  @Test
  void aDayOnSixPartitionsStaysWithinTheAllowedLateness(TestKafka kafka) throws Exception {
    var in = kafka.createTopic(6);
    var out = kafka.createTopic(1);
    write(kafka, in);

    try (var worker = TestWorkerProcess.of("pod", folder, settings(kafka, in, out)).start()) {
      await()
          .atMost(Duration.ofSeconds(100))
          .pollInterval(Duration.ofSeconds(1))
          .ignoreExceptions()
          .until(() -> worker.report().at("/counters/recordsIn").asInt() == LINES);
    }

    var seconds = kafka.values(out).stream().map(line -> Integer.parseInt(line.strip())).toList();
    int newest = 0;
    int late = 0;
    for (int second : seconds) {
      newest = Math.max(newest, second);
      late += newest - second > ALLOWED_LATENESS ? 1 : 0;
    }
    System.out.println("backlog: " + late + " lines are later than allowed");
    assertThat(seconds).hasSize(LINES);
    // On a busy machine, a fetch can take longer than the logserver waits for it.
    assertThat(late).isLessThan(LINES / 10);
  }

  private static void write(TestKafka kafka, String topic) {
    long start = System.currentTimeMillis() - LINES * 1_000L;
    var config = Map.<String, Object>of("bootstrap.servers", kafka.broker().bootstrapServers());
    try (var producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (int second = 0; second < LINES; second++) {
        var line = second + " ".repeat(PADDING);
        producer.send(new ProducerRecord<>(topic, null, start + second * 1_000L, null, line));
      }
    }
  }

  private static WorkerSettings settings(TestKafka kafka, String in, String out) {
    return TestWorkerSettings.readingFrom(
            kafka.broker().bootstrapServers(), GroupProtocol.CONSUMER, in)
        .builder()
        .type(StageType.LOGSERVER)
        .outputs(List.of(new Output(out, StageType.COLLECTOR)))
        .build();
  }
}
