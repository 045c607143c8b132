package io.hamstring.cli.runtime;

import io.hamstring.broker.ChildProcess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Class data sharing (CDS) archives for the JVMs of a run, kept in the user's cache so that later
 * runs start faster. A run also works without them.
 *
 * <p>A JVM can crash if it continues after dumping its classes. The run's JVMs therefore only list
 * the classes that they load, and a separate JVM builds each archive from such a list.
 *
 * @param folder the directory of the archives, which {@code bin/hamstring} chooses per CLI package
 *     and JDK; null to disable the archives
 * @param run the directory of the current run, which contains the class lists
 */
record ClassArchives(Path folder, Path run) {

  /** The archive name for the CLI process itself. {@code bin/hamstring} uses the same name. */
  static final String COMMAND = "command";

  static final String BROKER = "broker";
  static final String WORKER = "worker";

  private static final Logger LOG = LoggerFactory.getLogger(ClassArchives.class);
  private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");
  private static final String LIST_SUFFIX = ".classlist";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int MAX_OTHER_FOLDERS = 1;

  static ClassArchives of(Path run) {
    var folder = System.getProperty("hamstring.archives");
    return new ClassArchives(folder == null ? null : Path.of(folder).toAbsolutePath(), run);
  }

  /**
   * Moves this JVM's class list, which {@code bin/hamstring} has named, to the run's directory. The
   * JVM keeps appending to the list, and a concurrent run can no longer overwrite it.
   */
  void adoptCommandList() {
    if (isMissing(COMMAND)) {
      var list = COMMAND + LIST_SUFFIX;
      try {
        Files.move(folder.resolve(list), run.resolve(list));
      } catch (IOException failure) {
        LOG.info("this run cannot cache the classes of the CLI: {}", failure.toString());
      }
    }
  }

  /**
   * The JVM options for using the archive with this name. If the archive does not exist yet, the
   * options make the JVM list its classes.
   *
   * @param mayList false if the JVM loads the user's classes or agents
   */
  List<String> jvmOptions(String name, boolean mayList) {
    if (isMissing(name)) {
      // The JVM replaces %p with its process ID.
      var list = run.resolve(name + "-%p" + LIST_SUFFIX);
      return mayList ? List.of("-XX:DumpLoadedClassList=" + list) : List.of();
    }
    return folder == null
        ? List.of()
        : List.of("-XX:SharedArchiveFile=" + file(name), "-Xlog:cds*=off,aot*=off");
  }

  /**
   * Builds, in parallel, each missing archive for which the run has a class list. After a failure,
   * the next run tries again.
   *
   * @param classPaths the class path of the JVM for each archive name
   * @param announce called first if there is an archive to build
   */
  void build(Map<String, String> classPaths, Runnable announce) {
    try {
      var lists = new HashMap<String, Path>();
      for (var name : classPaths.keySet()) {
        if (isMissing(name)) {
          longestList(name).ifPresent(list -> lists.put(name, list));
        }
      }
      if (lists.isEmpty()) {
        return;
      }
      Files.createDirectories(folder);
      deleteOldFolders();
      announce.run();
      var dumps = new HashMap<String, ChildProcess>();
      for (var list : lists.entrySet()) {
        var name = list.getKey();
        dumps.put(name, startDump(name, list.getValue(), classPaths.get(name)));
      }
      for (var dump : dumps.entrySet()) {
        awaitAndInstall(dump.getKey(), dump.getValue());
      }
    } catch (IOException failure) {
      LOG.warn("cannot write the class archives to {}", folder, failure);
    }
  }

  private boolean isMissing(String name) {
    return folder != null && file(name).toFile().length() == 0;
  }

  private Optional<Path> longestList(String name) throws IOException {
    try (var files = Files.list(run)) {
      return files
          .filter(file -> file.getFileName().toString().startsWith(name))
          .filter(file -> file.toString().endsWith(LIST_SUFFIX))
          .max(Comparator.comparingLong(file -> file.toFile().length()));
    }
  }

  private ChildProcess startDump(String name, Path list, String classPath) throws IOException {
    // The last line can be incomplete, and a class with a source is not on the class path.
    var text = Files.readString(list, StandardCharsets.ISO_8859_1);
    var classes =
        text.substring(0, text.lastIndexOf('\n') + 1)
            .lines()
            .filter(line -> !line.contains(" source: "))
            .toList();
    var usable = Files.write(run.resolve(name + ".classes"), classes, StandardCharsets.ISO_8859_1);
    var command =
        new ProcessBuilder(
            JAVA.toString(),
            "-Xshare:dump",
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            // The JVMs that use the archive have the same module options.
            "--enable-native-access=ALL-UNNAMED",
            "-XX:SharedClassListFile=" + usable,
            "-XX:SharedArchiveFile=" + draft(name),
            "-cp",
            classPath);
    return ChildProcess.start(
        command
            .redirectErrorStream(true)
            .redirectOutput(run.resolve(name + "-archive.log").toFile()));
  }

  /** Waits for a dump and moves it into place atomically, so that no JVM sees a partial archive. */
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
