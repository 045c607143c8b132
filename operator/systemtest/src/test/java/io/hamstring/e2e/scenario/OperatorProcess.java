package io.hamstring.e2e.scenario;

import io.hamstring.operator.OperatorMain;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Starts the operator in its own JVM, with the settings that the chart gives it. */
final class OperatorProcess {

  private OperatorProcess() {}

  /**
   * Starts an operator that takes part in leader election.
   *
   * @param pod its identity in the Lease
   * @param port where it serves health and metrics; 0 for a free port
   */
  static Process start(Path kubeconfig, String pod, int port, Path log) throws IOException {
    return start(kubeconfig, pod, port, log, "-Xmx128m");
  }

  /** The same with other options of the JVM, which must limit its memory. */
  static Process start(
      Path kubeconfig, String pod, int port, Path log, String option, String... more)
      throws IOException {
    var builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            option,
            "-XX:MaxRAMPercentage=66",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            OperatorMain.class.getName());
    builder.command().addAll(1, List.of(more));
    builder
        .environment()
        .putAll(
            Map.of(
                "KUBECONFIG",
                kubeconfig.toString(),
                "HAMSTRING_WORKER_IMAGE",
                // That of LocalCluster, so that replacing its operator starts no rollout.
                "hamstring-worker:local",
                "HAMSTRING_HTTP_ADDRESS",
                "127.0.0.1",
                "HAMSTRING_HTTP_PORT",
                Integer.toString(port),
                "HAMSTRING_POD_NAMESPACE",
                "default",
                "HAMSTRING_POD_NAME",
                pod));
    return builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }
}
