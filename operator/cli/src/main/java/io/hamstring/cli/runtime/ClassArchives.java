package io.hamstring.cli.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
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
 * the classes that they load, and {@link ArchiveBuilder} builds each archive from such a list.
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

  static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
  private static final String IN_BACKGROUND = "trap '' INT HUP; exec nice -n 19 \"$@\"";
  private static final Logger LOG = LoggerFactory.getLogger(ClassArchives.class);
  private static final String LIST_SUFFIX = ".classlist";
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
   * Starts building, in the background, each missing archive for which the run has a class list.
   * After a failure, the next run tries again.
   *
   * @param classPaths the class path of the JVM for each archive name
   * @return the builder's process; empty if none was started
   */
  Optional<Process> startBuild(Map<String, String> classPaths) {
    try {
      var jobs = new ArrayList<String>();
      for (var jvm : classPaths.entrySet()) {
        if (isMissing(jvm.getKey())) {
          longestList(jvm.getKey())
              .map(list -> new Job(file(jvm.getKey()), list.toAbsolutePath(), jvm.getValue()))
              .ifPresent(job -> jobs.addAll(job.arguments()));
        }
      }
      if (jobs.isEmpty()) {
        return Optional.empty();
      }
      return Optional.of(
          startBuilder(ArchiveBuilder.class, jobs, run.resolve("class-archives.log")));
    } catch (IOException failure) {
      LOG.warn("cannot write the class archives to {}", folder, failure);
      return Optional.empty();
    }
  }

  boolean isMissing(String name) {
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

  /** An archive to build from a class list, for JVMs with this class path. */
  record Job(Path archive, Path list, String classPath) {

    List<String> arguments() {
      return List.of(archive.toString(), list.toString(), classPath);
    }
  }

  /** Starts a program in the background. It inherits none of this JVM's streams. */
  Process startBuilder(Class<?> main, List<String> arguments, Path log) throws IOException {
    Files.createDirectories(folder);
    deleteOldFolders();
    var command = new ArrayList<>(List.of("sh", "-c", IN_BACKGROUND, "sh", JAVA));
    command.addAll(List.of("-Xmx64m", "-XX:+UseSerialGC", "-XX:-UsePerfData"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(main.getName());
    command.addAll(arguments);
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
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
      old.forEach(RunFolder::delete);
    }
  }

  Path file(String name) {
    return folder.resolve(name + ".jsa");
  }
}
