package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class OpenUpstreamTransactionTest {

  @ParameterizedTest
  @EnumSource
  void anOffsetBehindAnOpenTransactionIsKept(
      GroupProtocol protocol, TestKafka kafka, @TempDir Path folder) throws IOException {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1);
    var settings =
        TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), protocol, in)
            .writingTo(out);
    kafka.setCommittedOffset(settings.group(), in, 0, 2);
    try (var upstream = kafka.beginTransaction(in, 0, "old", "old", "new");
        var worker = RunningWorker.copying(settings, folder)) {
      worker.awaitReport(
          report -> report.partitions().stream().anyMatch(one -> one.committed() >= 0));
      upstream.commitTransaction();
      worker.awaitRecordsIn(1);
    }

    assertThat(kafka.values(out)).containsExactly("new");
  }
}
