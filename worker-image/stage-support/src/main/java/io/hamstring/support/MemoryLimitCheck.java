package io.hamstring.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Compares the heap with the container's memory limit. The limit is read directly, because older
 * JDKs do not detect it on kernels whose {@code /proc/cgroups} lacks controllers (JDK-8349988).
 */
public final class MemoryLimitCheck {

  /**
   * The last Java release for which the warning recommends {@code -XX:MaxRAM}. Later releases
   * deprecate or remove that option, and detect the container's memory limit themselves.
   */
  private static final int LAST_WITH_MAX_RAM = 25;

  private static final String PROBLEM =
      "the heap may grow to %s MiB, but the container's memory limit is %s MiB, so the process can be OOMKilled. ";

  private static final String MAX_RAM_REMEDY =
      "If you have set -Xmx or -XX:MaxRAM, lower it. Otherwise Java %s does not see the limit: use an"
          + " image with Java 17.0.20, 21.0.10, 25 or a later update, or add -XX:MaxRAM=%sm to %s";

  private static final String HEAP_SIZE_REMEDY = "Set -Xmx%sm in %s";

  private MemoryLimitCheck() {}

  /**
   * Returns a warning if the heap of this process exceeds the limit.
   *
   * @param setting where users put the JVM options of this program
   */
  public static Optional<String> warning(String setting) {
    return warning(
        Path.of("/sys/fs/cgroup"), Runtime.getRuntime().maxMemory(), Runtime.version(), setting);
  }

  static Optional<String> warning(
      Path cgroup, long heapBytes, Runtime.Version java, String setting) {
    return bytesIn(cgroup.resolve("memory.max"))
        .or(() -> bytesIn(cgroup.resolve("memory/memory.limit_in_bytes")))
        .filter(limit -> heapBytes > limit)
        .map(
            limit ->
                PROBLEM.formatted(heapBytes >> 20, limit >> 20)
                    + remedy(limit >> 20, java, setting));
  }

  private static String remedy(long limitMebibytes, Runtime.Version java, String setting) {
    return java.feature() <= LAST_WITH_MAX_RAM
        ? MAX_RAM_REMEDY.formatted(java, limitMebibytes, setting)
        : HEAP_SIZE_REMEDY.formatted(limitMebibytes * 2 / 3, setting);
  }

  private static Optional<Long> bytesIn(Path file) {
    try {
      return Optional.of(Long.parseLong(Files.readString(file).strip()));
    } catch (IOException | NumberFormatException noLimit) {
      return Optional.empty();
    }
  }
}
