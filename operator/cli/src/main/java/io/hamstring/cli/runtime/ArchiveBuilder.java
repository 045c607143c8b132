package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.hamstring.broker.ChildProcess;
import io.hamstring.cli.runtime.ClassArchives.Job;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The process that builds {@link ClassArchives}. It outlives the run that starts it, so that nobody
 * waits for it, and has the lowest CPU priority. It builds one archive at a time, to limit its
 * memory use.
 */
final class ArchiveBuilder {

  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private ArchiveBuilder() {}

  /** Takes the components of each {@link Job}. */
  public static void main(String[] arguments) throws IOException {
    for (int i = 0; i < arguments.length; i += 3) {
      var job = new Job(Path.of(arguments[i]), Path.of(arguments[i + 1]), arguments[i + 2]);
      try (var lockFile = lockFile(job.archive())) {
        if (mayBuild(lockFile, job.archive())) {
          build(job);
        }
      }
    }
  }

  /** Opens the file whose lock a process holds while it builds this archive. */
  static FileChannel lockFile(Path archive) throws IOException {
    return FileChannel.open(Path.of(archive + ".lock"), CREATE, WRITE);
  }

  /** Takes the lock. Returns false if another process is building the archive, or has built it. */
  static boolean mayBuild(FileChannel lockFile, Path archive) throws IOException {
    return lockFile.tryLock() != null && archive.toFile().length() == 0;
  }

  /**
   * Moves the archive into place atomically, so that no JVM sees a partial archive.
   *
   * @param options further options for the JVM that writes the archive
   */
  static void build(Job job, String... options) throws IOException {
    var draft = Path.of(job.archive() + ".draft");
    var classes = Path.of(job.list() + ".usable");
    // A builder that was killed leaves its draft behind.
    Files.deleteIfExists(draft);
    try {
      Files.write(classes, usableLines(job.list()), ISO_8859_1);
      if (succeeds(dump(classes, draft, job.classPath(), options)) && Files.exists(draft)) {
        try (var content = FileChannel.open(draft)) {
          content.force(true);
        }
        Files.move(draft, job.archive(), StandardCopyOption.ATOMIC_MOVE);
      }
    } finally {
      Files.deleteIfExists(draft);
      Files.deleteIfExists(classes);
    }
  }

  /** Runs a command with a time limit, and returns whether its exit code is 0. */
  static boolean succeeds(ProcessBuilder command) throws IOException {
    var process = ChildProcess.start(command.inheritIO());
    try {
      return process.waitFor(TIMEOUT) && process.exitValue().orElseThrow() == 0;
    } finally {
      process.kill();
    }
  }

  private static List<String> usableLines(Path list) throws IOException {
    // The last line can be incomplete, and a class with a source is not on the class path.
    var text = Files.readString(list, ISO_8859_1);
    return text.substring(0, text.lastIndexOf('\n') + 1)
        .lines()
        .filter(line -> !line.contains(" source: "))
        .toList();
  }

  private static ProcessBuilder dump(Path list, Path draft, String classPath, String... options) {
    var command = new ArrayList<>(List.of(ClassArchives.JAVA, "-Xshare:dump"));
    command.addAll(List.of("-Xmx512m", "-XX:+UseSerialGC", "-XX:-UsePerfData"));
    // The JVMs that use the archive have the same module options.
    command.add("--enable-native-access=ALL-UNNAMED");
    command.addAll(List.of(options));
    command.addAll(List.of("-XX:SharedClassListFile=" + list, "-XX:SharedArchiveFile=" + draft));
    command.addAll(List.of("-cp", classPath));
    return new ProcessBuilder(command);
  }
}
