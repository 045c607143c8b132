package io.hamstring.worker.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.contract.offsets.CrashMark;
import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.TestWorkerSettings;
import io.hamstring.worker.runtime.WorkerProcess.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs a worker that cannot unpack the native library of its codec. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("nightly")
class BrokenLibraryTest {

  /** The last two try the first record on its own. */
  private static final int FAILED_STARTS = 5;

  @TempDir Path folder;

  @Test
  void theWorkerNamesTheLibraryAndEndsWithoutBlamingARecord(TestKafka kafka) throws Exception {
    var in = kafka.createTopic(1);
    var out = kafka.createTopic(1);
    var dead = kafka.createTopic(1);
    kafka.write(in, 0, "a", "b");
    var settings =
        TestWorkerSettings.readingFrom(kafka.broker().bootstrapServers(), GroupProtocol.CLASSIC, in)
            .writingTo(out)
            .withDeadLetterTopic(dead)
            .withProcessor(CopyProcessor.class)
            .withProducer(Map.of("compression.type", "zstd"));
    var temporary = folder.resolve("tmp");
    var options = List.of("-Xmx256m", "-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + temporary);

    try (var worker =
        TestWorkerProcess.of("w-0", folder, settings.settings()).withJvmOptions(options)) {
      for (int start = 1; start <= FAILED_STARTS; start++) {
        assertThat(worker.start().awaitExitValue()).isEqualTo(ExitCode.UNEXPECTED_ERROR.code());
        assertThat(worker.terminationMessage().get("boot").asInt()).isEqualTo(start);
        assertThat(worker.terminationMessage().get("problem").asText())
            .contains("cannot load com.github.luben.zstd", "folder for temporary files");
      }
      var stored = kafka.committedOffsets(settings.group(), in).get(0).metadata();
      assertThat(OffsetMetadata.parse(stored).crashMark())
          .returns(0, CrashMark::failedAttempts)
          .returns(false, CrashMark::isAttempting);
      Files.createDirectory(temporary);
      worker.start();

      await().atMost(Duration.ofMinutes(1)).until(() -> kafka.values(out).size() >= 2);
    }

    assertThat(kafka.values(out)).containsExactly("a", "b");
    assertThat(kafka.records(dead)).isEmpty();
  }
}
