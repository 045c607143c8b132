package io.hamstring.e2e.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulates the differences of macOS and WSL that affect the build. */
@Tag("slow")
class BuildPortabilityTest {

  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  @TempDir private Path directory;

  @Test
  void theWorkerImageIsStagedWithBsdPaste() throws Exception {
    // BSD paste requires a file operand.
    var bsd = write("bsd.sh", "paste() { [ $# -gt 1 ] && command paste \"$@\"; }\n");
    write("image/app/libs/library.jar", "");
    write("worker.jar", "");

    run(
        "env",
        "BASH_ENV=" + bsd,
        "BASE_HAS_JAVA=true",
        "JAVA_HOME=" + System.getProperty("java.home"),
        "bash",
        ROOT.resolve("worker-image/image/stage.sh").toString(),
        directory.toString(),
        "io.hamstring.worker.WorkerMain",
        "eclipse-temurin:25-jre",
        "false",
        "none",
        "none");

    assertThat(directory.resolve("image/app/java.args"))
        .content()
        .contains("classpath/worker.jar:libs/library.jar");
  }

  @Test
  void aBaseWithAnOlderJavaIsRefused() throws Exception {
    var staging =
        new ProcessBuilder(
            "bash",
            ROOT.resolve("worker-image/image/stage.sh").toString(),
            directory.toString(),
            "io.hamstring.worker.WorkerMain",
            "eclipse-temurin:17-jre",
            "false",
            "none",
            "none");
    staging.environment().put("BASE_HAS_JAVA", "true");

    var process = staging.redirectErrorStream(true).start();

    assertThat(process.getInputStream()).asString(UTF_8).contains("use a base with Java 25");
    assertThat(process.waitFor()).isOne();
  }

  @Test
  void autocrlfChangesNeitherScriptsNorFixtures() throws Exception {
    var files =
        Map.of(
            "mvnw",
            "a\n",
            "samples/run-local.sh",
            "a\n",
            "mvnw.cmd",
            "a\r\n",
            "operator/src/test/resources/unix.yaml",
            "a\n",
            "worker-image/worker/src/test/resources/windows.log",
            "a\r\n");
    Files.copy(ROOT.resolve(".gitattributes"), directory.resolve(".gitattributes"));
    for (var file : files.entrySet()) {
      write(file.getKey(), file.getValue());
    }

    run("git", "init");
    run("git", "-c", "core.autocrlf=true", "add", ".");
    run("git", "-c", "core.autocrlf=true", "checkout-index", "--all", "--prefix=clone/");

    files.forEach(
        (name, text) ->
            assertThat(directory.resolve("clone/" + name)).hasBinaryContent(text.getBytes(UTF_8)));
  }

  private Path write(String name, String text) throws IOException {
    var file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private void run(String... command) throws IOException, InterruptedException {
    var process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
