package io.hamstring.cli.runtime;

/**
 * An action that runs once: when it is closed, or when a signal such as Ctrl-C ends the process.
 */
public final class CleanUp implements AutoCloseable {

  private final Runnable action;
  private final Thread hook = new Thread(this::runOnce, "clean-up");
  private boolean isDue = true;

  public CleanUp(Runnable action) {
    this.action = action;
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** The action is no longer needed. */
  public synchronized void cancel() {
    isDue = false;
  }

  /** The second caller waits, so it does not close what the action uses. */
  private synchronized void runOnce() {
    if (isDue) {
      isDue = false;
      action.run();
    }
  }

  @Override
  public void close() {
    runOnce();
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException shuttingDown) {
      // The hook has nothing left to do.
    }
  }
}
