package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests a partition whose offset is part of a transaction that stays open. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("nightly")
class UnstableOffsetTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

  @TempDir Path folder;

  @ParameterizedTest
  @MethodSource("io.hamstring.kafka.TestKafka#protocols")
  void thePartitionWaitsInPlaceWhileTheOthersContinue(GroupProtocol protocol, TestKafka kafka)
      throws IOException {
    var in = kafka.createTopic(2);
    var out = kafka.createTopic(1);
    kafka.write(in, 0, "waits");
    kafka.write(in, 1, "continues");
    var builder =
        ExactlyOnceProcessor.builder(kafka.broker().bootstrapServers(), in)
            .from(in)
            .to(out)
            .stateFolder(folder)
            .clientProperties(
                Map.of(
                    "group.protocol",
                    protocol.name().toLowerCase(Locale.ROOT),
                    "max.block.ms",
                    Long.toString(CALL_TIMEOUT.toMillis())));

    try (var hanging = kafka.beginTransaction(kafka.createTopic(1), 0, "any")) {
      hanging.sendOffsetsToTransaction(
          Map.of(new TopicPartition(in, 0), new OffsetAndMetadata(0)), kafka.nonMemberOf(in));
      try (var processor = builder.start((record, output) -> output.send(null, record.value()))) {
        await().atMost(TIMEOUT).until(() -> processor.report().counters().recordsIn() == 1);
        await()
            .during(CALL_TIMEOUT.multipliedBy(3))
            .atMost(CALL_TIMEOUT.multipliedBy(5))
            .until(processor::report, report -> report.counters().recoveries().isEmpty());
        assertThat(processor.report().partitions().get(0).waitsFor(WaitReason.UNSTABLE_OFFSET))
            .isTrue();

        hanging.abortTransaction();
        await().atMost(TIMEOUT).until(() -> processor.report().counters().recordsIn() == 2);
      }
    }

    assertThat(kafka.values(out)).containsExactly("continues", "waits");
  }
}
