package io.hamstring.broker;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.ObjectName;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.metadata.storage.Formatter;

/**
 * Runs a broker in its own process: formats the data folder if it is new, starts the broker, and
 * reports that it is ready.
 *
 * <p>A single broker that restarts within its previous session can complete transactions without
 * writing their markers, so that session expires first.
 */
final class BrokerMain {

  /** The line on standard output that says that the broker is ready. */
  static final String READY = "broker ready";

  /** Lies among the data once a broker has answered; a broker that never did has no predecessor. */
  private static final String HAS_ANSWERED = "has-answered";

  private static final long EXPIRY_TIMEOUT_NANOS = 60_000_000_000L;

  private BrokerMain() {}

  /** Expects the path of {@code server.properties}. */
  public static void main(String[] arguments) throws Exception {
    var properties = new Properties();
    try (var in = Files.newInputStream(Path.of(arguments[0]))) {
      properties.load(in);
    }
    run(properties);
  }

  /** Runs a broker until this JVM is told to end. */
  static void run(Properties properties) throws Exception {
    var answer = System.out;
    System.setOut(System.err);
    var users = (String) properties.remove(BrokerCluster.SCRAM_USERS);
    var cluster = (String) properties.remove(BrokerCluster.CLUSTER_ID);
    var data = Path.of(properties.getProperty("log.dirs"));
    if (Files.notExists(data.resolve("meta.properties"))) {
      format(properties, cluster, users.lines().toList());
    } else if (Files.exists(data.resolve(HAS_ANSWERED))
        && isOnlyNode(properties)
        && canExpireAlone()) {
      expirePreviousSession(properties);
    }
    var server = new KafkaRaftServer(KafkaConfig.fromProps(properties, false), Time.SYSTEM);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> shutDown(server), "broker-shutdown"));
    try {
      server.startup();
    } catch (RuntimeException e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1);
    }
    Files.write(data.resolve(HAS_ANSWERED), new byte[0]);
    answer.println(READY);
    answer.flush();
    server.awaitShutdown();
  }

  private static void shutDown(KafkaRaftServer server) {
    server.shutdown();
    server.awaitShutdown();
  }

  private static void format(Properties properties, String cluster, List<String> users)
      throws Exception {
    if (release().startsWith("3.7.")) {
      formatWithTool(properties, cluster, users);
      return;
    }
    var data = properties.getProperty("log.dirs");
    new Formatter()
        .setClusterId(cluster)
        .setNodeId(Integer.parseInt(properties.getProperty("node.id")))
        .setControllerListenerName(properties.getProperty("controller.listener.names"))
        .setMetadataLogDirectory(data)
        .setDirectories(List.of(data))
        .setScramArguments(users)
        .setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
        .run();
  }

  /** Kafka 3.7 has no formatter, but only a tool that ends its JVM. */
  private static void formatWithTool(Properties properties, String cluster, List<String> users)
      throws IOException, InterruptedException {
    var settings = Path.of(properties.getProperty("log.dirs") + ".properties");
    try (var out = Files.newOutputStream(settings)) {
      properties.store(out, null);
    }
    var tool =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            "kafka.tools.StorageTool",
            "format",
            "--config=" + settings,
            "--cluster-id=" + cluster);
    users.forEach(user -> tool.command().add("--add-scram=" + user));
    if (tool.inheritIO().start().waitFor() != 0) {
      throw new IOException("cannot format " + properties.getProperty("log.dirs"));
    }
  }

  /** Whether no other controller can detect that the broker died. */
  private static boolean isOnlyNode(Properties properties) {
    return !properties.getProperty("controller.quorum.voters").contains(",")
        && properties.getProperty("process.roles").contains("controller");
  }

  /** A controller of Kafka 3 that runs alone does not end the previous session. */
  private static boolean canExpireAlone() throws IOException {
    return !release().startsWith("3.");
  }

  private static String release() throws IOException {
    var release = new Properties();
    try (var in = KafkaRaftServer.class.getResourceAsStream("/kafka/kafka-version.properties")) {
      release.load(in);
    }
    return release.getProperty("version");
  }

  /**
   * Runs only the controller until it has ended the session of the previous broker process.
   * Otherwise Kafka never ends the transactions that this process left open.
   */
  private static void expirePreviousSession(Properties properties) {
    var settings = new Properties();
    settings.putAll(properties);
    settings.put("process.roles", "controller");
    settings.put("listeners", properties.getProperty("listeners").replaceFirst(".*,", ""));
    settings.remove("advertised.listeners");
    settings.remove("inter.broker.listener.name");
    // Safe, because no other broker has a session. Kafka rejects a heartbeat interval of more than
    // half of the timeout.
    settings.put("broker.session.timeout.ms", "1000");
    settings.put("broker.heartbeat.interval.ms", "500");
    var controller = new KafkaRaftServer(KafkaConfig.fromProps(settings, false), Time.SYSTEM);
    try {
      controller.startup();
      long end = System.nanoTime() + EXPIRY_TIMEOUT_NANOS;
      while (count("FencedBrokerCount") == 0 || count("ActiveBrokerCount") > 0) {
        if (System.nanoTime() > end) {
          throw new IllegalStateException(
              "the controller did not end the session of the previous broker process");
        }
        LockSupport.parkNanos(20_000_000);
      }
    } finally {
      shutDown(controller);
    }
  }

  // The controller reports this only as a metric.
  private static int count(String metric) {
    try {
      var name = new ObjectName("kafka.controller:type=KafkaController,name=" + metric);
      return ((Number) ManagementFactory.getPlatformMBeanServer().getAttribute(name, "Value"))
          .intValue();
    } catch (InstanceNotFoundException notYet) {
      return 0;
    } catch (JMException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
