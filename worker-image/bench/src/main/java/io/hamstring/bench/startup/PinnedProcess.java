package io.hamstring.bench.startup;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** A process that is pinned to one CPU, and whose start and CPU time are measured. */
final class PinnedProcess implements AutoCloseable {

  private static final String CPU = "1";
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final long startNanos;
  private final Process process;
  private final Path log;
  private final Callable<Boolean> isReady;

  private PinnedProcess(long began, Process process, Path log, Callable<Boolean> isReady) {
    this.startNanos = began;
    this.process = process;
    this.log = log;
    this.isReady = isReady;
  }

  /** Starts {@code command} in {@code folder}; its output goes to {@code log}. */
  static PinnedProcess start(
      Path folder,
      Map<String, String> environment,
      Path log,
      List<String> command,
      Callable<Boolean> isReady)
      throws IOException {
    var pinned = new ArrayList<>(List.of("taskset", "-c", CPU));
    pinned.addAll(command);
    var builder =
        new ProcessBuilder(pinned)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().putAll(environment);
    var began = System.nanoTime();
    return new PinnedProcess(began, builder.start(), log, isReady);
  }

  /** Waits until the process is ready, and returns the time since its start. */
  Duration timeUntilReady() {
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(2))
        .atMost(TIMEOUT)
        .failFast("the process ended; see " + log, () -> !process.isAlive())
        .until(isReady);
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  long pid() {
    return process.pid();
  }

  @Override
  public void close() {
    process.destroy();
    try {
      if (!process.waitFor(20, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
    } catch (InterruptedException interrupted) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
