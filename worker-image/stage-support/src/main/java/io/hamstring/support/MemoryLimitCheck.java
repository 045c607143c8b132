package io.hamstring.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Compares the heap with the container's memory limit, which a user's JVM options can exceed. */
public final class MemoryLimitCheck {

  private static final String PROBLEM =
      "the heap may grow to %s MiB, but the container's memory limit is %s MiB, so the process can be OOMKilled. Set -Xmx%sm in %s";

  private MemoryLimitCheck() {}

  /**
   * Returns a warning if the heap of this process exceeds the limit.
   *
   * @param setting where users put the JVM options of this program
   */
  public static Optional<String> warning(String setting) {
    return warning(Path.of("/sys/fs/cgroup"), Runtime.getRuntime().maxMemory(), setting);
  }

  static Optional<String> warning(Path cgroup, long heapBytes, String setting) {
    return bytesIn(cgroup.resolve("memory.max"))
        .or(() -> bytesIn(cgroup.resolve("memory/memory.limit_in_bytes")))
        .filter(limit -> heapBytes > limit)
        .map(
            limit ->
                PROBLEM.formatted(heapBytes >> 20, limit >> 20, (limit >> 20) * 2 / 3, setting));
  }

  private static Optional<Long> bytesIn(Path file) {
    try {
      return Optional.of(Long.parseLong(Files.readString(file).strip()));
    } catch (IOException | NumberFormatException noLimit) {
      return Optional.empty();
    }
  }
}
