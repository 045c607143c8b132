package io.hamstring.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.broker.ChildProcess;
import io.hamstring.contract.BuildInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.springframework.boot.SpringBootVersion;
import org.springframework.util.FileSystemUtils;

/**
 * Builds a copy of {@code samples/spring-boot} with its own pom. It so gets Boot's versions of all
 * libraries, which differ from those of this build.
 */
final class SampleBuild {

  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

  private static final Pattern LIBRARY =
      Pattern.compile("<library name=\"(.+?)\" module=\"(.+?)\"");
  private static final Pattern VERSION = Pattern.compile("<version>(.+?)</version>");

  private SampleBuild() {}

  /** Returns the jar of the service. */
  static Path in(Path project) throws IOException {
    var sample = ROOT.resolve("samples/spring-boot");
    FileSystemUtils.copyRecursively(sample.resolve("src"), project.resolve("src"));
    // The first version is that of the parent. -Dspring-boot.version so also applies to the sample.
    var boot = "<version>" + SpringBootVersion.getVersion() + "</version>";
    Files.writeString(
        project.resolve("pom.xml"),
        VERSION.matcher(Files.readString(sample.resolve("pom.xml"))).replaceFirst(boot));
    // Maven looks here first, so it takes no older libraries of ours that someone has installed.
    var downloads = Path.of("target/sample-downloads").toAbsolutePath();
    FileSystemUtils.deleteRecursively(downloads.resolve("io/hamstring"));
    writeLibraries(downloads);
    var log = project.resolve("maven.log");
    var command =
        new ProcessBuilder(
                ROOT.resolve("mvnw").toString(),
                "-B",
                "-q",
                "-f",
                project.resolve("pom.xml").toString(),
                "-Dmaven.repo.local=" + downloads,
                "-Dmaven.repo.local.tail=" + System.getProperty("user.home") + "/.m2/repository",
                "package")
            .directory(ROOT.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    command.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    var maven = ChildProcess.start(command);
    try {
      maven.waitFor(Duration.ofMinutes(10));
      assertThat(maven.exitValue()).as(Files.readString(log)).contains(0);
    } finally {
      maven.kill();
    }
    return project.resolve("target/shop-1.jar");
  }

  /** The libraries that the package lists, from their compiled classes. */
  private static void writeLibraries(Path repository) throws IOException {
    var version = BuildInfo.CURRENT.version();
    var list = Files.readString(ROOT.resolve("operator/cli/src/package/libraries.xml"));
    for (var library : LIBRARY.matcher(list).results().toList()) {
      var name = library.group(1);
      var module = ROOT.resolve(library.group(2));
      var folder =
          Files.createDirectories(repository.resolve("io/hamstring/" + name + "/" + version));
      var file = folder.resolve(name + "-" + version).toString();
      Files.copy(module.resolve("target/published.pom"), Path.of(file + ".pom"));
      var classes = module.resolve("target/classes");
      if (Files.isDirectory(classes)) {
        var jar = ToolProvider.findFirst("jar").orElseThrow();
        assertThat(
                jar.run(System.out, System.err, "cf", file + ".jar", "-C", classes.toString(), "."))
            .isZero();
      }
    }
  }
}
