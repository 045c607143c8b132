package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.ChildProcess;
import io.hamstring.kafka.membership.InstanceFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class ExactlyOnceProcessorTest {

  private static final Path SAMPLE =
      Path.of("../../samples/java-library/src/main/java/org/example/Invoices.java");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir private Path folder;

  @Test
  void theSampleWritesEachRecordOnceAlthoughItIsKilled(TestKafka kafka) throws Exception {
    kafka.createTopicNamed("orders", 2);
    kafka.createTopicNamed("invoices", 2);
    kafka.write("orders", 0, orders(0, 500));

    var killed = startSample(kafka);
    await().atMost(TIMEOUT).until(() -> !kafka.values("invoices").isEmpty());
    kafka.write("orders", 1, orders(500, 1_500));
    killed.kill();
    var restarted = startSample(kafka);
    try {
      await().atMost(TIMEOUT).until(() -> kafka.values("invoices").size() >= 1_500);
    } finally {
      restarted.terminate();
      assertThat(restarted.waitFor(TIMEOUT)).isTrue();
    }

    assertThat(kafka.values("invoices"))
        .containsExactlyInAnyOrder(
            IntStream.range(0, 1_500)
                .mapToObj(number -> "invoice for order " + number)
                .toArray(String[]::new));
  }

  @Test
  void twoInstancesNeverShareTheirClientIds() throws IOException {
    try (var first = InstanceFolder.open(folder, "g")) {
      assertThatThrownBy(() -> InstanceFolder.open(folder, "g"))
          .hasMessageContaining("is used by another instance");
      assertThat(first.id()).isNotBlank();
    }
    try (var again = InstanceFolder.open(folder, "g")) {
      assertThat(again.path()).isEqualTo(folder.toRealPath());
    }
  }

  @Test
  void theInputTopicsAreRequired() {
    assertThatThrownBy(
            () -> ExactlyOnceProcessor.builder("localhost:1", "g").start((record, output) -> {}))
        .hasMessage("name the topics to read with from(...)");
  }

  private ChildProcess startSample(TestKafka kafka) throws IOException {
    return ChildProcess.start(
        new ProcessBuilder(
                List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx128m",
                    "-XX:TieredStopAtLevel=1",
                    "-Djava.io.tmpdir=" + folder,
                    "-cp",
                    System.getProperty("java.class.path"),
                    SAMPLE.toString(),
                    kafka.broker().bootstrapServers()))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile())));
  }

  private static String[] orders(int from, int to) {
    return IntStream.range(from, to).mapToObj(number -> "order " + number).toArray(String[]::new);
  }
}
