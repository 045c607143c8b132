package io.hamstring.broker;

import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the descendants of a process by scanning periodically, because they can no longer be
 * looked up once that process has exited. A daemon that starts and detaches between two scans is
 * missed. Thread-safe.
 */
final class Descendants {

  private static final long SCAN_INTERVAL_SECONDS = 1;

  /**
   * A scan reads the state of every process, which can take seconds on a busy machine. It must not
   * use the common pool, whose only thread on two cores also delivers all HTTP responses.
   */
  private static final ScheduledExecutorService SCANNER =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("descendant-scanner").factory());

  private final ProcessHandle root;
  private final Set<ProcessHandle> known = new CopyOnWriteArraySet<>();

  Descendants(ProcessHandle root) {
    this.root = root;
  }

  /**
   * Scans every second while the root process is alive. Scanning only before a kill is not enough,
   * because the root process can also exit by itself.
   */
  void scanUntilExit() {
    if (root.isAlive()) {
      scan();
      SCANNER.schedule(this::scanUntilExit, SCAN_INTERVAL_SECONDS, TimeUnit.SECONDS);
    }
  }

  void scan() {
    known.removeIf(process -> !process.isAlive());
    addDescendantsOf(root);
  }

  void kill() {
    known.forEach(this::addDescendantsOf);
    known.forEach(ProcessHandle::destroyForcibly);
  }

  private void addDescendantsOf(ProcessHandle process) {
    // Skip a process that has exited, because its PID may already belong to an unrelated process.
    if (process.isAlive()) {
      process.descendants().forEach(known::add);
    }
  }
}
