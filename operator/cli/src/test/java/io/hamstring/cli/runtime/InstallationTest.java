package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.cli.runtime.Installation.Unpacked;
import io.hamstring.contract.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {

  @TempDir private Path folder;

  @Test
  void aPackageWritesToTheUsersCache() throws IOException {
    var home = folder.resolve("home").toString();
    var cache = folder.resolve("cache").toString();

    assertThat(runs(Map.of("HOME", home))).isEqualTo(Path.of(home, ".cache/hamstring/runs"));
    assertThat(runs(Map.of("HOME", home, "XDG_CACHE_HOME", cache)))
        .isEqualTo(Path.of(cache, "hamstring/runs"))
        .isDirectory();
  }

  @Test
  void anUnusableCacheIsReportedWithItsVariable() throws IOException {
    var file = Files.createFile(folder.resolve("file"));

    assertThatThrownBy(() -> runs(Map.of("HOME", file.toString())))
        .hasMessageContaining("; set XDG_CACHE_HOME to a writable directory");
  }

  @Test
  void aMissingJarOfTheWorkerIsNamed() throws IOException {
    var lib = Files.createDirectory(folder.resolve("lib"));
    Files.createFile(lib.resolve("hamstring-worker-" + BuildInfo.CURRENT.version() + ".jar"));
    Files.writeString(lib.resolve("worker-jars.txt"), "lib/absent.jar");

    assertThatThrownBy(new Unpacked(folder, Map.of())::workerClassPath)
        .hasMessage(lib.resolve("absent.jar") + " is missing; unpack the package again");
  }

  /** The package has each library once. Set a version that differs in the parent POM. */
  @Test
  void theWorkerNeedsOnlyJarsThatThePackageHas() throws IOException {
    var packaged = Files.readString(Path.of("target/cli-classpath.txt"));

    assertThat(Installation.current().workerClassPath())
        .filteredOn(entry -> entry.toString().endsWith(".jar"))
        .isNotEmpty()
        .allSatisfy(jar -> assertThat(packaged).contains(jar.getFileName().toString()));
  }

  private Path runs(Map<String, String> variables) throws IOException {
    return new Unpacked(folder, variables).writableFolder("runs");
  }
}
