package io.hamstring.kafka.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.matrix.MatrixCase.Client;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * After two crashes, the library holds its partitions for a scan that links only with the newest
 * kafka-clients. Each supported client must still process them.
 */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class ScanAfterCrashesTest {

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FUTURE")
  void allRecordsAreProcessed(Client client, TestKafka kafka, @TempDir Path folder)
      throws Exception {
    var in = kafka.createTopic(2);
    var out = kafka.createTopic(1);
    kafka.write(in, 0, "a", "b");
    kafka.write(in, 1, "c");
    var crashes = Files.writeString(folder.resolve("fetch-crashes"), "2");
    var settings =
        new Program.Settings(kafka.broker().bootstrapServers(), in, in, out, Map.of(), folder);

    try (var program = ClientLoader.start(client, settings)) {
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> program.report().counters().recordsIn() == 3);
      assertThat(program.report().recoveries()).isEmpty();
    }

    assertThat(kafka.values(out)).containsExactlyInAnyOrder("a", "b", "c");
    assertThat(Files.readString(crashes))
        .as("the count was read and written back")
        .isEqualTo("2\n");
  }
}
