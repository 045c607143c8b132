package io.hamstring.e2e.scale;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;

/**
 * The time from an edit to its Deployment, with the figures that show what the edit waited for.
 *
 * @param patchMillis how long the API server took to accept the edit
 * @param pauseMillis the operator's garbage collection pauses during the edit
 * @param idleShare the share of the machine's CPU time that was idle during the edit
 */
record TimedEdit(int number, long millis, long patchMillis, double pauseMillis, double idleShare) {

  /** The machine's CPU time since its start, in clock ticks. */
  private record Ticks(long idle, long total) {

    /** The first line of {@code /proc/stat} has eight times, of which the fourth is idle time. */
    static Ticks read() throws IOException {
      var line = Files.readAllLines(Path.of("/proc/stat")).getFirst();
      var times = Arrays.stream(line.split(" +")).skip(1).limit(8).mapToLong(Long::parseLong);
      var values = times.toArray();
      return new Ticks(values[3], Arrays.stream(values).sum());
    }

    double idleShareSince(Ticks earlier) {
      return (idle - earlier.idle) / (double) Math.max(1, total - earlier.total);
    }
  }

  /** Changes the replicas of one pipeline's first stage. */
  static TimedEdit run(int number, int pipelines, SimulatedFleet fleet, OperatorProcess operator)
      throws IOException {
    int pipeline = number % pipelines;
    int replicas = 2 + number / pipelines;
    double pauses = operator.pauseMillis().getSum();
    var ticks = Ticks.read();
    long began = System.nanoTime();
    fleet.scale(pipeline, replicas);
    long patchMillis = millisSince(began);
    fleet.awaitScaled(pipeline, replicas);
    long millis = millisSince(began);
    double idleShare = Ticks.read().idleShareSince(ticks);
    return new TimedEdit(
        number, millis, patchMillis, operator.pauseMillis().getSum() - pauses, idleShare);
  }

  private static long millisSince(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos).toMillis();
  }

  String describe() {
    return String.format(
        Locale.ROOT,
        "edit %d: %d ms; accepted after %d ms, operator paused for %.0f ms, machine %.0f%% idle",
        number + 1,
        millis,
        patchMillis,
        pauseMillis,
        100 * idleShare);
  }
}
