package io.hamstring.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** A block of commands from the manual, which runs on the cluster as a user would run it. */
final class ManualCommand {

  private static final Pattern BLOCK = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);

  private final Process process;
  private final Path log;

  private ManualCommand(Process process, Path log) {
    this.process = process;
    this.log = log;
  }

  /** Returns the page's first block with this text, with the names of a test's pipeline. */
  static String find(String page, String text, TestPipeline pipeline) throws IOException {
    return BLOCK
        .matcher(Files.readString(Kubernetes.ROOT.resolve("operator/docs").resolve(page)))
        .results()
        .map(block -> block.group(1))
        .filter(block -> block.contains(text))
        .findFirst()
        .orElseThrow(() -> new AssertionError(page + " has no command with " + text))
        .replaceAll("minimal|payments|polyglot", pipeline.name())
        .replaceAll("alerter|odd-names", "work")
        .replace("detections", pipeline.name() + "-in");
  }

  /** Unpacks the built package, so that the commands find {@code hamstring}. */
  static void installPackage(TestCluster cluster) {
    var archive = "target/hamstring-" + Images.VERSION + ".tar.gz";
    cluster.kubernetes().run("tar", "-xzf", archive, "-C", cluster.folder().toString());
  }

  static ManualCommand start(TestCluster cluster, String commands) throws IOException {
    var programs = cluster.folder().resolve("hamstring-" + Images.VERSION + "/bin");
    var script = "PATH=$0:$PATH\n" + commands;
    var log = Files.createTempFile(cluster.folder(), "command", ".log");
    var shell =
        cluster.kubernetes().command("bash", "-euo", "pipefail", "-c", script, programs.toString());
    return new ManualCommand(shell.redirectOutput(log.toFile()).start(), log);
  }

  void awaitQuestion() {
    Waits.until(180, "a question", () -> output().contains("[y/N]") || !process.isAlive());
    assertThat(output()).contains("[y/N]");
  }

  void answer(String answer) throws IOException {
    try (var input = process.outputWriter()) {
      input.write(answer + "\n");
    }
  }

  /** Waits for the end, and returns the output. */
  String awaitEnd() {
    Waits.until(900, "the command has ended", () -> !process.isAlive());
    return output();
  }

  String awaitSuccess() {
    return awaitExit(0);
  }

  String awaitExit(int code) {
    var output = awaitEnd();
    assertThat(process.exitValue()).as(output).isEqualTo(code);
    return output;
  }

  private String output() {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
