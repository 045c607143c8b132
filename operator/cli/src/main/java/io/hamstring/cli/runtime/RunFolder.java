package io.hamstring.cli.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Map;

/**
 * The folder of one run, with logs, broker data, kubeconfig and report. Only the newest three
 * folders are kept.
 *
 * @param path absolute
 */
public record RunFolder(Path path) implements AutoCloseable {

  static final String LOG = "local-run.log";

  private static final int MAX_FOLDERS = 3;
  private static final long MIN_FREE_BYTES = 500L << 20;
  private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss");

  /** What to do about frequent causes of failures, by a part of their message. */
  private static final Map<String, String> REMEDIES =
      Map.of(
          "No space left on device", "the disk containing %s is full; free up space and try again",
          "Address already in use", "another process is using one of the broker's ports; try again",
          "Cannot allocate memory",
              "this machine has insufficient free memory; stop other processes",
          "unable to create native thread",
              "the thread limit for this user has been reached; stop other processes");

  /**
   * Creates a folder that is named after the time and the process id, and writes the log of this
   * process to it. Call it before anything is logged.
   *
   * @param kind name of the folder for all runs of this kind
   */
  public static RunFolder create(String kind) throws IOException {
    var name = NAME.format(LocalDateTime.now()) + "-" + ProcessHandle.current().pid();
    var runs = Files.createDirectories(Installation.current().writableFolder(kind));
    // Logs and topics contain records, and the volumes of pods contain Secrets.
    var path =
        Files.createDirectories(
            runs.resolve(name),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    System.setProperty("hamstring.run.log", path.resolve(LOG).toString());
    return new RunFolder(path);
  }

  /** Deletes the folder of a run that never started, so that it displaces no earlier run. */
  void discard() {
    delete(path);
  }

  void requireSpace() throws IOException {
    long free = Files.getFileStore(path).getUsableSpace();
    if (free < MIN_FREE_BYTES) {
      throw new IOException(
          "only %d MB are free on the disk containing %s; the run requires %d MB"
              .formatted(free >> 20, path, MIN_FREE_BYTES >> 20));
    }
  }

  /** The folder of the module of a class, derived from the location of its classes. */
  public static Path moduleOf(Class<?> type) {
    try {
      var classes = Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
      return classes.getParent().getParent();
    } catch (URISyntaxException e) {
      throw new IllegalStateException("cannot find the class directory of the local run", e);
    }
  }

  /**
   * Explains why this machine cannot run the pipeline, and what to do, from the message of a
   * failure and the log of the broker.
   *
   * @return {@code message} if the cause is not one of the frequent ones
   */
  static String explain(String message, Path folder) {
    var text = message + readLog(folder.resolve("broker/broker.log"));
    return REMEDIES.entrySet().stream()
        .filter(remedy -> text.contains(remedy.getKey()))
        .findFirst()
        .map(remedy -> remedy.getValue().formatted(folder))
        .orElse(message);
  }

  private static String readLog(Path log) {
    try {
      return Files.readString(log, StandardCharsets.ISO_8859_1);
    } catch (IOException unreadable) {
      return "";
    }
  }

  /** Deletes folders of older runs whose process has ended. */
  @Override
  public void close() throws IOException {
    try (var siblings = Files.list(path.getParent())) {
      var old =
          siblings
              .filter(folder -> folder.getFileName().toString().matches("\\d{8}-\\d{6}-\\d+"))
              .sorted(Comparator.reverseOrder())
              .skip(MAX_FOLDERS)
              .filter(folder -> !isInUse(folder))
              .toList();
      old.forEach(RunFolder::delete);
    }
  }

  private static boolean isInUse(Path folder) {
    var pid = folder.getFileName().toString().replaceFirst(".*-", "");
    return ProcessHandle.of(Long.parseLong(pid)).isPresent();
  }

  /** Deletes what it can. A concurrent command may be deleting the same folder. */
  static void delete(Path folder) {
    try (var all = Files.walk(folder)) {
      for (var path : all.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(path);
      }
    } catch (IOException | UncheckedIOException _) {
      // A later command tries again.
    }
  }
}
