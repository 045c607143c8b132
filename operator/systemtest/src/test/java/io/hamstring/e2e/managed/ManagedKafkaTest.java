package io.hamstring.e2e.managed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the chart and the built images with an IAM login, and with Kafka 3.7. AWS's SDK runs only in
 * the cluster's network, which has no route out, with dummy keys and without its metadata lookup.
 */
@Tag("nightly")
@Tag("managed-kafka")
class ManagedKafkaTest {

  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  /** The brokers run as root, so they write to a tmpfs that is removed with the cluster. */
  private static final String BROKER_DIRECTORY = "/run";

  @Test
  void eachRecordHasOneResult() throws Exception {
    var log = Path.of("target/managed-kafka.log").toAbsolutePath();
    var cluster =
        new ProcessBuilder(
                ROOT.resolve(".ci/cluster").toString(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                ManagedKafkaMain.class.getName(),
                BROKER_DIRECTORY)
            .directory(ROOT.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      assertThat(cluster.waitFor(12, TimeUnit.MINUTES)).as("ended in time; see %s", log).isTrue();
    } finally {
      cluster.destroy();
    }

    var output = Files.readString(log);
    assumeFalse(output.startsWith("skip:"), output);
    assertThat(cluster.exitValue()).as("the exit code; see %s", log).isZero();
  }
}
