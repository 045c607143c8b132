package io.hamstring.broker;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the descendants of a process, which can no longer be looked up after it exits. A daemon
 * that detaches between two scans is missed. Thread-safe.
 */
final class Descendants {

  private static final long SCAN_INTERVAL_SECONDS = 1;

  private final ProcessHandle root;
  private final Set<ProcessHandle> known = new CopyOnWriteArraySet<>();

  Descendants(ProcessHandle root) {
    this.root = root;
  }

  /** Scans periodically, because the root process can exit without a signal from this JVM. */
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
    // The PID of an exited process may already belong to an unrelated process.
    if (process.isAlive()) {
      process.descendants().forEach(known::add);
    }
  }
}
