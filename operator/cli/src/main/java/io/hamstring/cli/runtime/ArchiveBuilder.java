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

/**
 * The process that builds {@link ClassArchives}. It outlives the run that starts it, so that nobody
 * waits for it, and has the lowest CPU priority. It builds one archive at a time, to limit its
 * memory use.
 */
final class ArchiveBuilder {

  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private ArchiveBuilder() {}

  /** Takes the folder, followed by the components of each {@link Job}. */
  public static void main(String[] arguments) throws IOException {
    try (var lockFile = FileChannel.open(Path.of(arguments[0], "lock"), CREATE, WRITE)) {
      if (lockFile.tryLock() == null) {
        System.out.println("another process is building the class archives");
        return;
      }
      for (int i = 1; i < arguments.length; i += 3) {
        build(new Job(Path.of(arguments[i]), Path.of(arguments[i + 1]), arguments[i + 2]));
      }
    }
  }

  /** Moves the archive into place atomically, so that no JVM sees a partial archive. */
  private static void build(Job job) throws IOException {
    var draft = job.archive().resolveSibling("draft");
    // A builder that was killed leaves its draft behind.
    Files.deleteIfExists(draft);
    var dump = startDump(job, draft);
    try {
      if (dump.waitFor(TIMEOUT) && dump.exitValue().orElseThrow() == 0 && Files.exists(draft)) {
        try (var content = FileChannel.open(draft)) {
          content.force(true);
        }
        Files.move(draft, job.archive(), StandardCopyOption.ATOMIC_MOVE);
      }
    } finally {
      dump.kill();
      Files.deleteIfExists(draft);
    }
  }

  private static ChildProcess startDump(Job job, Path draft) throws IOException {
    // The last line can be incomplete, and a class with a source is not on the class path.
    var text = Files.readString(job.list(), ISO_8859_1);
    var classes =
        text.substring(0, text.lastIndexOf('\n') + 1)
            .lines()
            .filter(line -> !line.contains(" source: "))
            .toList();
    var usable = Files.write(job.list().resolveSibling("archive.classes"), classes, ISO_8859_1);
    return ChildProcess.start(
        new ProcessBuilder(
                ClassArchives.JAVA,
                "-Xshare:dump",
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                // The JVMs that use the archive have the same module options.
                "--enable-native-access=ALL-UNNAMED",
                "-XX:SharedClassListFile=" + usable,
                "-XX:SharedArchiveFile=" + draft,
                "-cp",
                job.classPath())
            .inheritIO());
  }
}
