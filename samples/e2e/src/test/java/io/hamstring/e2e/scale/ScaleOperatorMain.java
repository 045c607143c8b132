package io.hamstring.e2e.scale;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.hamstring.operator.HamstringOperator;
import io.hamstring.operator.KubernetesClientFactory;
import io.hamstring.operator.OperatorMain;
import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.desired.WorkerImage;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;

/**
 * Runs the operator in its own process. The argument is the URL of the API server. Prints the port
 * of the metrics, then for each line of input the heap in use after a garbage collection, in MiB,
 * and the number of threads that it has started. Ends when standard input is closed.
 */
public final class ScaleOperatorMain {

  private static final int MIB = 1024 * 1024;

  private ScaleOperatorMain() {}

  public static void main(String[] arguments) throws Exception {
    OperatorMain.configureJdk();
    var config =
        new ConfigBuilder(Config.empty())
            .withMasterUrl(arguments[0])
            .withNamespace("default")
            .withOnlyHttpWatches(true)
            .build();
    var client = KubernetesClientFactory.create(config);
    try (var operator =
            HamstringOperator.start(
                client, OperatorSettings.embedded(WorkerImage.of("hamstring-worker:scale")));
        var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
      System.out.println(operator.httpPort());
      while (input.readLine() != null) {
        System.gc();
        System.gc();
        var runtime = Runtime.getRuntime();
        System.out.println((runtime.totalMemory() - runtime.freeMemory()) / MIB);
        System.out.println(ManagementFactory.getThreadMXBean().getTotalStartedThreadCount());
      }
    }
    System.exit(0);
  }
}
