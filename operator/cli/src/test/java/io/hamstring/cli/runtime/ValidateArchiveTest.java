package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A successful build requires the CLI package, so {@code .ci/package-test} covers it. */
class ValidateArchiveTest {

  @TempDir private Path cache;
  @TempDir private Path emptyPackage;

  @Test
  void aCiJobLeavesNoProcessAndNoFile() {
    assertThat(startBuild(cache.resolve("1"), Map.of("CI", "true"))).isEmpty();
    assertThat(cache).isEmptyDirectory();
  }

  @Test
  void nothingIsBuiltWithoutAWritableCache() throws Exception {
    var file = Files.createFile(cache.resolve("file"));

    assertThat(startBuild(file.resolve("1"), Map.of())).isEmpty();
    assertThat(startBuild(null, Map.of())).isEmpty();
  }

  @Test
  void anExistingArchiveIsKept() throws Exception {
    Files.writeString(cache.resolve("validate.jsa"), "classes");

    assertThat(startBuild(cache, Map.of())).isEmpty();
  }

  @Test
  @Tag("slow")
  void aFailedBuildIsRepeatedOnlyAfterADelay() throws Exception {
    var folder = cache.resolve("1");
    startBuild(folder, Map.of()).orElseThrow().waitFor();

    assertThat(folder.resolve("validate.jsa")).doesNotExist();
    assertThat(startBuild(folder, Map.of())).isEmpty();

    Files.setLastModifiedTime(folder.resolve("validate.log"), FileTime.fromMillis(1_000));
    assertThat(startBuild(folder, Map.of()).orElseThrow().waitFor()).isZero();
  }

  private Optional<Process> startBuild(Path folder, Map<String, String> variables) {
    return ValidateArchive.startBuild(new ClassArchives(folder, null), emptyPackage, variables);
  }
}
