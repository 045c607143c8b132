package io.hamstring.cli.kubelet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.ChildProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ContainerDescendantsTest {

  /** Prints the PID of a grandchild. Like npm, it runs the program through another shell. */
  private static final String LAUNCHER = "sh -c 'sleep 300 & echo $!; wait' & wait";

  private ProcessHandle grandchild;

  /** A JVM that runs a container until the JVM is killed. */
  public static void main(String[] arguments) throws IOException {
    ChildProcess.startContainer(new ProcessBuilder("sh", "-c", "sleep 1; " + LAUNCHER).inheritIO())
        .ended()
        .join();
  }

  @AfterEach
  void killGrandchild() {
    grandchild.destroyForcibly();
  }

  @Test
  void descendantsAreKilledWithTheContainer() throws IOException {
    start(LAUNCHER).kill();

    awaitGrandchildExit();
  }

  @Test
  void descendantsRunUntilAGracefulShutdownIsComplete() throws IOException {
    var container = start("trap 'sleep 1; kill -0 $! && exit 7' TERM; " + LAUNCHER);

    container.terminate();

    assertThat(container.waitFor(Duration.ofSeconds(30))).isTrue();
    assertThat(container.exitValue()).hasValue(7);
    awaitGrandchildExit();
  }

  @Test
  void descendantsAreKilledAfterTheMainProcessCrashes() throws IOException {
    start("(sleep 3; kill -KILL $$) & " + LAUNCHER);

    awaitGrandchildExit();
  }

  @Test
  void descendantsAreKilledWithTheJvm() throws IOException {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var jvm =
        ChildProcess.start(
            new ProcessBuilder(
                java, "-cp", System.getProperty("java.class.path"), getClass().getName()));
    readGrandchild(jvm);

    jvm.kill();

    awaitGrandchildExit();
  }

  private ChildProcess start(String script) throws IOException {
    var container = ChildProcess.startContainer(new ProcessBuilder("sh", "-c", script));
    readGrandchild(container);
    return container;
  }

  private void readGrandchild(ChildProcess process) throws IOException {
    var pid = new BufferedReader(new InputStreamReader(process.output(), UTF_8)).readLine();
    grandchild = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
  }

  /** A zombie counts as alive, but has no command. */
  private void awaitGrandchildExit() {
    await().until(() -> grandchild.info().command().isEmpty());
  }
}
