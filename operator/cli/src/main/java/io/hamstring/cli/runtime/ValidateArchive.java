package io.hamstring.cli.runtime;

import io.hamstring.cli.runtime.ClassArchives.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The class archive of {@code hamstring validate}. A background process builds it after the
 * command's first use, from a validation of the package's samples, so that the archive does not
 * depend on that first input.
 *
 * <p>The classes are linked ahead of time. The JVM loads all such classes at startup, so the
 * command does not share the larger archive of {@code hamstring run}.
 */
public final class ValidateArchive {

  /** {@code bin/hamstring} uses the same name. */
  private static final String NAME = "validate";

  /** The minimum time between two attempts, so that a failing build does not follow each use. */
  private static final Duration RETRY_DELAY = Duration.ofHours(1);

  private static final List<String> SAMPLES =
      List.of("dns-pipeline.yaml", "sidecar-pipeline.yaml", "java-stage/sql-pipeline.yaml");

  private ValidateArchive() {}

  /** Starts building the archive if it is missing, and returns whether a process was started. */
  public static boolean buildInBackground() {
    var home = System.getProperty("hamstring.home");
    return home != null
        && startBuild(ClassArchives.of(null), Path.of(home), System.getenv()).isPresent();
  }

  static Optional<Process> startBuild(
      ClassArchives archives, Path home, Map<String, String> variables) {
    // A CI job usually discards its cache, and can wait for the processes that it has started.
    if (!archives.isMissing(NAME) || variables.containsKey("CI")) {
      return Optional.empty();
    }
    var log = archives.folder().resolve(NAME + ".log");
    if (System.currentTimeMillis() - log.toFile().lastModified() < RETRY_DELAY.toMillis()) {
      return Optional.empty();
    }
    try {
      var arguments = List.of(archives.file(NAME).toString(), home.toString());
      return Optional.of(archives.startBuilder(ValidateArchive.class, arguments, log));
    } catch (IOException unwritable) {
      // The command works without the archive.
      return Optional.empty();
    }
  }

  /** Takes the archive and the directory of the package. */
  public static void main(String[] arguments) throws IOException {
    var archive = Path.of(arguments[0]);
    var list = archive.resolveSibling(NAME + ".classlist");
    try (var lockFile = ArchiveBuilder.lockFile(archive)) {
      if (ArchiveBuilder.mayBuild(lockFile, archive)
          && ArchiveBuilder.succeeds(validation(Path.of(arguments[1]), list))) {
        var job = new Job(archive, list, System.getProperty("java.class.path"));
        ArchiveBuilder.build(job, "-XX:+AOTClassLinking");
      }
    }
  }

  /** The command that validates the samples, and lists the classes that it loads. */
  private static ProcessBuilder validation(Path home, Path list) {
    var command = new ArrayList<>(List.of(home.resolve("bin/hamstring").toString(), NAME));
    SAMPLES.forEach(sample -> command.add(home.resolve("samples").resolve(sample).toString()));
    var builder = new ProcessBuilder(command).directory(list.getParent().toFile());
    var variables = builder.environment();
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.put("JDK_JAVA_OPTIONS", "-XX:DumpLoadedClassList=" + list.getFileName());
    // Without a cache directory, the command neither uses nor builds an archive.
    variables.keySet().removeAll(List.of("HOME", "XDG_CACHE_HOME"));
    return builder;
  }
}
