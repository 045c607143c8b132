package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.ChildProcess;
import io.hamstring.cli.runtime.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Runs the manual's commands against a local cluster, in that cluster's folder. */
record UserShell(LocalCluster cluster) {

  static final Path TOOLS = Path.of("../../target/tools/bin").toAbsolutePath();

  /** The jars of MirrorMaker and Kafka's tools. */
  static final Path KAFKA_JARS = Path.of("../../target/mirrormaker").toAbsolutePath();

  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  /**
   * The user agrees to each question of {@code hamstring}. MirrorMaker replaces the shell, so that
   * it gets the signals.
   */
  private static final String PROGRAMS =
      """
      java=("$JAVA_HOME/bin/java" -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1)
      kafka=("${java[@]}" -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp "$KAFKA_JARS/*")
      hamstring() { "${java[@]}" io.hamstring.cli.HamstringMain "$@" --timeout 3m <<<y; }
      kafka-consumer-groups.sh() { "${kafka[@]}" org.apache.kafka.tools.consumer.group.ConsumerGroupCommand "$@"; }
      kafka-get-offsets.sh() { "${kafka[@]}" org.apache.kafka.tools.GetOffsetShell "$@"; }
      connect-mirror-maker.sh() { exec "${kafka[@]}" org.apache.kafka.connect.mirror.MirrorMaker "$@"; }
      """;

  /** Runs commands that must succeed, and returns their output. */
  String run(String commands) throws IOException {
    var log = Files.createTempFile(cluster.folder(), "command", ".log");
    var process = start(commands, log);
    if (!process.waitFor(TIMEOUT)) {
      process.kill();
    }
    var output = Files.readString(log);
    assertThat(process.exitValue()).as("%s%s", commands, output).contains(0);
    return output;
  }

  ChildProcess start(String commands, Path log) throws IOException {
    var shell =
        new ProcessBuilder("bash", "-ec", PROGRAMS + commands)
            .directory(cluster.folder().toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    shell.environment().put("KUBECONFIG", cluster.kubeconfig().toString());
    shell.environment().put("HOME", cluster.folder().toString());
    shell.environment().put("PATH", TOOLS + ":" + System.getenv("PATH"));
    shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
    shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    shell.environment().put("KAFKA_JARS", KAFKA_JARS.toString());
    return ChildProcess.start(shell);
  }
}
