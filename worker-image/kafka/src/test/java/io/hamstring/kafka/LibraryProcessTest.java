package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.broker.ChildProcess;
import io.hamstring.kafka.membership.InstanceFolder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the library in another process, with the versions of kafka-clients that programs bring. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class LibraryProcessTest {

  private static final String SUPPORTED_CLIENTS = "target/older-clients";

  @TempDir Path folder;
  private final TestKafka kafka;
  private final String out;

  LibraryProcessTest(TestKafka kafka) {
    this.kafka = kafka;
    this.out = kafka.createTopic(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.9", "4.0"})
  void anOlderClientIsRefusedWithTheLineForThePom(String release) throws Exception {
    assertThat(runWithClientIn("../older-brokers/" + release + "/target/kafka")).isOne();
    assertThat(log()).contains("needs kafka-clients 4.1", "<kafka.version>");
  }

  @Test
  void theLoggingApiThatKafkaBringsIsRefusedAtTheStart() throws Exception {
    assertThat(runWith("slf4j-api", "../older-brokers/4.0/target/kafka")).isOne();
    assertThat(log()).contains("needs SLF4J 2", "org.slf4j:slf4j-api");
  }

  @Test
  void aSecondInstanceInOneProcessLeavesTheLockOfTheFirst() throws Exception {
    try (var first = InstanceFolder.open(folder, "g")) {
      assertThatThrownBy(() -> InstanceFolder.open(first.path(), "g"))
          .isInstanceOf(IOException.class);

      assertThat(runWithClientIn(SUPPORTED_CLIENTS)).isOne();
      assertThat(log()).contains("is used by another instance");
    }
  }

  private int runWithClientIn(String jars) throws Exception {
    return runWith("kafka-clients", jars);
  }

  private int runWith(String library, String jars) throws Exception {
    var classPath =
        new ArrayList<>(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
    assertThat(classPath.removeIf(entry -> entry.contains(library + "-"))).isTrue();
    try (var clients = Files.newDirectoryStream(Path.of(jars), library + "*.jar")) {
      classPath.add(clients.iterator().next().toString());
    }
    var in = kafka.createTopic(1);
    kafka.write(in, 0, "a");
    var process =
        ChildProcess.start(
            new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-Xmx128m",
                    "-XX:TieredStopAtLevel=1",
                    "-cp",
                    String.join(File.pathSeparator, classPath),
                    CopyOneRecordMain.class.getName(),
                    kafka.broker().bootstrapServers(),
                    in,
                    out,
                    folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile()));
    try {
      return process.ended().get(1, TimeUnit.MINUTES).exitValue();
    } finally {
      process.kill();
    }
  }

  private String log() throws IOException {
    return Files.readString(folder.resolve("log"));
  }
}
