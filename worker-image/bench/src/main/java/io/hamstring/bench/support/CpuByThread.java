package io.hamstring.bench.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The CPU seconds that a process has used since its start. Requires Linux.
 *
 * @param total the time of all threads, including those that have ended
 * @param byName the time of the running threads, grouped by the first 15 characters of the thread
 *     name without trailing digits
 */
public record CpuByThread(double total, Map<String, Double> byName) {

  private static final double TICKS_PER_SECOND = 100;

  // The index of {@code utime} in a {@code /proc} stat file, counted from the field after the
  // process name.
  private static final int USER_TIME = 11;
  private static final int SYSTEM_TIME = 12;

  public static CpuByThread of(long pid) throws IOException {
    var process = Path.of("/proc", String.valueOf(pid));
    var byName = new TreeMap<String, Double>();
    try (var threads = Files.newDirectoryStream(process.resolve("task"))) {
      for (var thread : threads) {
        try {
          var stat = Files.readString(thread.resolve("stat"));
          byName.merge(name(stat), seconds(stat), Double::sum);
        } catch (IOException unreadable) {
          if (Files.exists(thread)) {
            throw unreadable;
          }
        }
      }
    }
    return new CpuByThread(seconds(Files.readString(process.resolve("stat"))), byName);
  }

  /** The time of the JIT compilers. */
  public double compilers() {
    return byName.entrySet().stream()
        .filter(thread -> thread.getKey().matches("C[12] Compiler.*"))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  static String name(String stat) {
    return stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')')).replaceAll("[-#\\d]+$", "");
  }

  static double seconds(String stat) {
    var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return (Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[SYSTEM_TIME]))
        / TICKS_PER_SECOND;
  }
}
