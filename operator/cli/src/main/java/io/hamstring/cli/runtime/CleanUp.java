package io.hamstring.cli.runtime;

/**
 * An action that runs once: when it is closed, or when a signal such as Ctrl-C ends the process.
 */
public final class CleanUp implements AutoCloseable {

  private final Runnable action;
  private final Thread hook = Thread.ofPlatform().name("clean-up").unstarted(this::runOnce);
  private boolean isDue = true;

  public CleanUp(Runnable action) {
    this.action = action;
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Prevents the action from running. */
  public synchronized void cancel() {
    isDue = false;
  }

  /**
   * Runs the action unless it has already run or was cancelled. The method is synchronized so that
   * a second caller waits, instead of closing resources that the action is still using.
   */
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
      // The hook cannot be removed during shutdown, but it has nothing left to do.
    }
  }
}
