package io.hamstring.bench.candidate;

import io.hamstring.bench.support.PythonScript;
import io.hamstring.broker.ChildProcess;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.time.Duration;

/** A bare transactional loop on confluent-kafka, run by the same interpreter as the sidecar. */
public record ConfluentKafkaLoop(Duration commitInterval) implements Candidate {

  public static final String NAME = "confluent-kafka";

  private static final String SCRIPT = "confluent_loop.py";
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

  /** A short warm-up, because Python has no JIT compiler to wait for, only the initial prefetch. */
  private static final Duration WARM_UP = Duration.ofSeconds(2);

  public static boolean isInstalled() throws IOException {
    var check = new ProcessBuilder(PythonScript.PYTHON, "-c", "import confluent_kafka");
    return check.redirectError(Redirect.DISCARD).start().onExit().join().exitValue() == 0;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public boolean runsInThisJvm() {
    return false;
  }

  @Override
  public Duration warmUp(Duration scheduled) {
    return WARM_UP;
  }

  @Override
  public RunningTask start(CopyTask task) throws IOException {
    var script = task.folder().resolve(SCRIPT);
    try (var source = ConfluentKafkaLoop.class.getResourceAsStream(SCRIPT)) {
      Files.copy(source, script);
    }
    var command =
        new ProcessBuilder(
            PythonScript.PYTHON,
            script.toString(),
            task.bootstrapServers(),
            task.group(),
            task.inputTopic(),
            task.outputTopic(),
            Long.toString(commitInterval.toMillis()));
    var python = ChildProcess.start(command.redirectError(Redirect.INHERIT));
    return () -> {
      python.terminate();
      if (!python.waitFor(STOP_TIMEOUT) || python.exitValue().orElseThrow() != 0) {
        python.kill();
        throw new IllegalStateException(SCRIPT + " did not exit cleanly; see its output above");
      }
    };
  }
}
