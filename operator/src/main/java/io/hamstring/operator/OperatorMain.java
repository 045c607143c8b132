package io.hamstring.operator;

import io.fabric8.kubernetes.client.Config;
import io.hamstring.operator.controller.OperatorSettings;
import io.hamstring.operator.runtime.LeaseWatchdog;
import io.hamstring.operator.runtime.ScramWarmUp;
import io.hamstring.support.MemoryLimitCheck;
import org.slf4j.LoggerFactory;

/** The main class: runs the operator, or a command if there are arguments. */
public final class OperatorMain {

  private static final String LOG_SETTINGS = "logback.configurationFile";
  private static final String COMMON_POOL_SIZE =
      "java.util.concurrent.ForkJoinPool.common.parallelism";

  private OperatorMain() {}

  public static void main(String[] arguments) throws InterruptedException {
    if (System.getProperty(LOG_SETTINGS) == null) {
      System.setProperty(LOG_SETTINGS, "logback-operator.xml");
    }
    if (arguments.length > 0) {
      System.exit(command(arguments));
      return;
    }
    configureJdk();
    ScramWarmUp.start();
    MemoryLimitCheck.warning("the chart value javaOptions")
        .ifPresent(LoggerFactory.getLogger(OperatorMain.class)::warn);
    OperatorSettings settings;
    try {
      settings = OperatorSettings.of(System.getenv());
    } catch (IllegalArgumentException unusable) {
      System.err.println(unusable.getMessage());
      System.exit(64);
      return;
    }
    var watchdog = new LeaseWatchdog(HamstringOperator::exitWithoutLease);
    var client = KubernetesClientFactory.create(Config.autoConfigure(null), watchdog);
    var operator = HamstringOperator.start(client, settings);
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  watchdog.close();
                  operator.close();
                  client.close();
                },
                "stop"));
    Thread.currentThread().join();
  }

  /** Sets the system properties of the operator's process. Call it before anything else starts. */
  public static void configureJdk() {
    // Without this, the JDK's HTTP server delays each answer of the webhook by 40 ms.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    // Its HTTP client delivers answers in the common pool, whose default size would make the
    // operator's memory depend on the node.
    System.getProperties().putIfAbsent(COMMON_POOL_SIZE, "2");
    // The connection to each worker keeps such buffers, whose default size is 16 KiB.
    System.getProperties().putIfAbsent("jdk.httpclient.bufsize", "2048");
  }

  private static int command(String... arguments) throws InterruptedException {
    return switch (arguments[0]) {
      case "check", "try" ->
          new SmokeTestCommand(
                  System.out, () -> KubernetesClientFactory.create(Config.autoConfigure(null)))
              .run(arguments);
      default -> ConvertConfigCommand.run(arguments, System.in, System.out, System.err);
    };
  }
}
