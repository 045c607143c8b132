package io.hamstring.e2e.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jib makes only those files executable that match a pattern in the POM. */
class ImagePermissionsTest {

  private static final Pattern EXECUTABLE =
      Pattern.compile("<file>([^<]+)</file>\\s*<mode>755</mode>");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/lib64/ld-linux-x86-64.so.2",
        "/lib/ld-linux-aarch64.so.1",
        "/usr/lib/ld-linux-aarch64.so.1",
        "/opt/java/bin/java"
      })
  void javaAndTheLoaderOfEachArchitectureAreExecutable(String file) throws IOException {
    var patterns =
        EXECUTABLE
            .matcher(Files.readString(Path.of("../../pom.xml")))
            .results()
            .map(found -> found.group(1));

    assertThat(patterns)
        .anyMatch(
            glob -> FileSystems.getDefault().getPathMatcher("glob:" + glob).matches(Path.of(file)));
  }
}
