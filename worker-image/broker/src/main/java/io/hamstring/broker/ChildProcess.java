package io.hamstring.broker;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A child process that can be ended only through this object, and that is killed when this JVM
 * ends, whatever the reason. Thread-safe.
 */
public final class ChildProcess {

  // A terminal sends Ctrl-C and its own closing to all foreground processes at once. Children
  // ignore both signals, so that this JVM can end them in the right order. An ignored signal stays
  // ignored in the new program.
  private static final String IGNORE_THE_TERMINAL = "trap '' INT HUP; ";

  // The standard input of this script is closed when this JVM ends. The script ignores the signals
  // that can end this JVM, because they may go to the whole process group.
  private static final String AWAIT_JVM_EXIT = "trap '' INT HUP QUIT TERM; read line; ";

  private static final String KILL_PROCESS = "kill -KILL \"$0\"";
  private static final String KILL_TREE =
      "pids() { echo $1; for child in $(pgrep -P $1); do pids $child; done; }; kill -KILL $(pids $0)";

  private final Process process;
  private final Optional<Descendants> descendants;

  private ChildProcess(Process process, Optional<Descendants> descendants) {
    this.process = process;
    this.descendants = descendants;
  }

  public static ChildProcess start(ProcessBuilder command) throws IOException {
    return new ChildProcess(launch(command, KILL_PROCESS), Optional.empty());
  }

  /**
   * Starts the main process of a container. As in Kubernetes, only this process receives SIGTERM,
   * and its descendants are killed when it exits.
   */
  public static ChildProcess startContainer(ProcessBuilder command) throws IOException {
    var process = launch(command, KILL_TREE);
    var descendants = new Descendants(process.toHandle());
    descendants.scanUntilExit();
    process.onExit().thenRun(descendants::kill);
    return new ChildProcess(process, Optional.of(descendants));
  }

  private static Process launch(ProcessBuilder command, String onJvmExit) throws IOException {
    var arguments = new ArrayList<>(List.of("sh", "-c", IGNORE_THE_TERMINAL + "exec \"$@\"", "sh"));
    arguments.addAll(command.command());
    var process = command.command(arguments).start();
    try {
      var guard = shell(AWAIT_JVM_EXIT + onJvmExit, process.pid());
      process.onExit().thenRun(guard::destroyForcibly);
    } catch (UncheckedIOException e) {
      process.destroyForcibly();
      throw e.getCause();
    }
    return process;
  }

  public long pid() {
    return process.pid();
  }

  /** Whether the process exists, even if it is paused. */
  public boolean isAlive() {
    return process.isAlive();
  }

  /** The exit code if the process has ended; 128 + n after signal n. */
  public Optional<Integer> exitValue() {
    return process.isAlive() ? Optional.empty() : Optional.of(process.exitValue());
  }

  public CompletableFuture<Process> ended() {
    return process.onExit();
  }

  /** The standard output, unless it is redirected. */
  public InputStream output() {
    return process.getInputStream();
  }

  /** Sends SIGTERM. A paused process receives it when it is resumed. */
  public void terminate() {
    descendants.ifPresent(Descendants::scan);
    // Process.destroy() would also close standard input, which ends some programs at once.
    process.toHandle().destroy();
  }

  /** Sends SIGKILL, which also ends a paused process. */
  public void kill() {
    descendants.ifPresent(Descendants::scan);
    process.destroyForcibly();
    descendants.ifPresent(Descendants::kill);
  }

  /** Sends SIGSTOP. */
  public void pause() {
    signal("STOP");
  }

  /** Sends SIGCONT. */
  public void resume() {
    signal("CONT");
  }

  /** Waits for the end of the process. Returns false after {@code timeout}. */
  public boolean waitFor(Duration timeout) {
    try {
      return process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void signal(String name) {
    if (process.isAlive()) {
      shell("kill -" + name + " \"$0\"", pid()).onExit().join();
    }
  }

  private static Process shell(String script, long pid) {
    try {
      return new ProcessBuilder("sh", "-c", script, Long.toString(pid))
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .redirectError(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run sh to signal process " + pid, e);
    }
  }
}
