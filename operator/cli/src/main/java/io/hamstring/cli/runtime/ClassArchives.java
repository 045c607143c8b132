package io.hamstring.cli.runtime;

import io.hamstring.broker.ChildProcess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Class data sharing (CDS) archives for the JVMs of a run, kept in the user's cache so that later
 * runs start faster. A run also works without them.
 *
 * @param folder the directory of the archives, which {@code bin/hamstring} chooses per CLI package
 *     and JDK; null to disable the archives
 */
record ClassArchives(Path folder) {

  /** The archive name for the CLI process itself. {@code bin/hamstring} uses the same name. */
  static final String COMMAND = "command";

  static final String BROKER = "broker";
  static final String WORKER = "worker";

  private static final Logger LOG = LoggerFactory.getLogger(ClassArchives.class);
  private static final Path JCMD = Path.of(System.getProperty("java.home"), "bin", "jcmd");
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final List<String> RECORD_QUIETLY =
      List.of(
          "-XX:+RecordDynamicDumpInfo",
          "-Xlog:disable",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-DisplayVMOutput");
  private static final int MAX_OTHER_FOLDERS = 1;

  static ClassArchives current() {
    var folder = System.getProperty("hamstring.archives");
    return new ClassArchives(
        folder == null || !Files.isExecutable(JCMD) ? null : Path.of(folder).toAbsolutePath());
  }

  /**
   * The JVM options for using the archive with this name. If the archive does not exist yet, the
   * options prepare the JVM to write it.
   *
   * @param mayWrite whether the JVM is allowed to write the archive; false if it loads the user's
   *     classes or agents
   */
  List<String> jvmOptions(String name, boolean mayWrite) {
    if (isMissing(name)) {
      return mayWrite ? RECORD_QUIETLY : List.of();
    }
    return folder == null
        ? List.of()
        : List.of("-XX:SharedArchiveFile=" + file(name), "-Xlog:cds*=off");
  }

  boolean isMissing(String name) {
    return folder != null && file(name).toFile().length() == 0;
  }

  /**
   * Makes running JVMs write their archives, in parallel.
   *
   * @param pids the process ID of the JVM for each archive name
   */
  void write(Map<String, Long> pids) {
    try {
      Files.createDirectories(folder);
      deleteOldFolders();
      var commands = new HashMap<String, ChildProcess>();
      for (var jvm : pids.entrySet()) {
        commands.put(jvm.getKey(), startDump(jvm.getValue(), draft(jvm.getKey())));
      }
      for (var command : commands.entrySet()) {
        awaitAndInstall(command.getKey(), command.getValue());
      }
    } catch (IOException failure) {
      LOG.warn("cannot write the class archives to {}", folder, failure);
    }
  }

  private static ChildProcess startDump(long pid, Path file) throws IOException {
    return ChildProcess.start(
        new ProcessBuilder(
                JCMD.toString(), Long.toString(pid), "VM.cds", "dynamic_dump", "\"" + file + "\"")
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD));
  }

  /**
   * Waits for a dump and moves it into place atomically, so that no JVM sees a partial archive.
   * After a failure, the next run tries again.
   */
  private void awaitAndInstall(String name, ChildProcess dump) throws IOException {
    var draft = draft(name);
    try {
      if (dump.waitFor(TIMEOUT) && dump.exitValue().orElseThrow() == 0 && Files.exists(draft)) {
        try (var content = FileChannel.open(draft)) {
          content.force(true);
        }
        Files.move(draft, file(name), StandardCopyOption.ATOMIC_MOVE);
      }
    } finally {
      dump.kill();
      Files.deleteIfExists(draft);
    }
  }

  private void deleteOldFolders() throws IOException {
    try (var siblings = Files.list(folder.getParent())) {
      var old =
          siblings
              .filter(
                  other -> !other.equals(folder) && other.getFileName().toString().matches("\\d+"))
              .sorted(Comparator.comparingLong(other -> -other.toFile().lastModified()))
              .skip(MAX_OTHER_FOLDERS)
              .toList();
      for (var other : old) {
        RunFolder.delete(other);
      }
    }
  }

  private Path file(String name) {
    return folder.resolve(name + ".jsa");
  }

  private Path draft(String name) {
    return folder.resolve(name + "." + ProcessHandle.current().pid());
  }
}
