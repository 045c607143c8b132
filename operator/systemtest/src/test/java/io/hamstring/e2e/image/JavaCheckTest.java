package io.hamstring.e2e.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the script that decides whether a Java is fit for the images. */
class JavaCheckTest {

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"17.0.20", "17.0.21.1", "21.0.10", "25", "25.0.1", "27-ea"})
  void aJavaThatSeesTheMemoryLimitPasses(String version) throws Exception {
    assertThat(check(version).waitFor()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"17", "17.0.9", "17.0.19", "18.0.2.1", "21.0.9", "24.0.2", ""})
  void anyOtherFailsAndNamesOneThatWorks(String version) throws Exception {
    var check = check(version);

    assertThat(new String(check.getInputStream().readAllBytes(), UTF_8))
        .startsWith("Java " + version)
        .contains("use Java 17.0.20");
    assertThat(check.waitFor()).isOne();
  }

  private Process check(String version) throws Exception {
    var release = folder.resolve("release");
    Files.writeString(
        release, "JAVA_VERSION=\"" + version + "\"\nJAVA_VERSION_DATE=\"2026-01-20\"\n");
    return new ProcessBuilder("bash", "../../worker-image/image/check-java.sh", release.toString())
        .redirectErrorStream(true)
        .start();
  }
}
