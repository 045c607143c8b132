package io.hamstring.e2e.scale;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A container's process, read from {@code /proc} on its node. Reading fails once the container has
 * exited, even if it was restarted.
 */
public record ContainerProcess(ProcessHandle handle) {

  private static final double TICKS_PER_SECOND = 100;

  public static ContainerProcess of(ContainerStatus container) {
    var id = URI.create(container.getContainerID()).getAuthority();
    return ProcessHandle.allProcesses()
        .map(ContainerProcess::new)
        .filter(process -> read(process.file("cgroup")).contains(id))
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException("the container " + container.getName() + " has ended"));
  }

  /** A numeric field of {@code /proc/PID/status}, such as {@code Threads}. Sizes are in KiB. */
  public long status(String field) {
    return numberIn(read(file("status")), field);
  }

  private static long numberIn(String fields, String field) {
    return fields
        .lines()
        .filter(line -> line.startsWith(field + ":"))
        .mapToLong(line -> Long.parseLong(line.split("\\s+")[1]))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("the container has ended"));
  }

  /** The KiB of a mapped file that the process has changed, and the kernel cannot reclaim. */
  public long changedKibibytes(String path) throws IOException {
    var mappings =
        Stream.of(Files.readString(file("smaps")).split("(?m)^VmFlags:.*\n"))
            .filter(mapping -> mapping.contains(" " + path + "\n"))
            .toList();
    if (mappings.isEmpty()) {
      throw new IllegalStateException("the container has not mapped " + path);
    }
    return mappings.stream().mapToLong(mapping -> numberIn(mapping, "Anonymous")).sum();
  }

  public long openFiles() {
    try (var files = Files.list(file("fd"))) {
      return files.count();
    } catch (IOException ended) {
      throw new UncheckedIOException("the container has ended", ended);
    }
  }

  /** Runs commands of {@code jcmd} in the container's JVM, and writes their output to a file. */
  public void diagnose(Path target, String... commands) throws IOException {
    var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    new ProcessBuilder(jcmd, Long.toString(handle.pid()), String.join("\n", commands))
        .redirectErrorStream(true)
        .redirectOutput(target.toFile())
        .start()
        .onExit()
        .join();
  }

  /** Reads a file by its absolute path inside the container. */
  String readFile(String path) throws IOException {
    return Files.readString(file("root" + path));
  }

  double cpuSecondsWithoutCompiler() throws IOException {
    double compiling = compilerThreads().stream().mapToDouble(ContainerProcess::secondsIn).sum();
    return secondsIn(Files.readString(file("stat"))) - compiling;
  }

  /** The kernel's {@code stat} line for each thread of the JIT compiler. */
  public List<String> compilerThreads() throws IOException {
    try (var threads = Files.list(file("task"))) {
      return threads
          .map(thread -> read(thread.resolve("stat")))
          .filter(stat -> stat.contains("CompilerThre"))
          .toList();
    }
  }

  /** The sum of utime and stime. */
  private static double secondsIn(String stat) {
    var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / TICKS_PER_SECOND;
  }

  private Path file(String name) {
    return Path.of("/proc/" + handle.pid(), name);
  }

  /** Reads a file in {@code /proc}; returns an empty string if the process or thread has ended. */
  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException ended) {
      return "";
    }
  }
}
