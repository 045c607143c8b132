package io.hamstring.broker;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the descendants of a process by scanning periodically, because they can no longer be
 * looked up once that process has exited. A daemon that starts and detaches between two scans is
 * missed. Thread-safe.
 */
final class Descendants {

  private static final long SCAN_INTERVAL_SECONDS = 1;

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
      CompletableFuture.delayedExecutor(SCAN_INTERVAL_SECONDS, TimeUnit.SECONDS)
          .execute(this::scanUntilExit);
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
