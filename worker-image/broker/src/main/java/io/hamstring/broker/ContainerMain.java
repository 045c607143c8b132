package io.hamstring.broker;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The main of the broker's image: one node with small buffers, reachable under one address. */
final class ContainerMain {

  private static final BrokerCluster.Ports PORTS = new BrokerCluster.Ports(9092, 9094, 9093);
  private static final Duration FIRST_RECORD_TIMEOUT = Duration.ofMinutes(1);

  private ContainerMain() {}

  /**
   * @param arguments {@code HOST:PORT}, under which clients reach port 9092 of this container, the
   *     folder for its data, and any number of broker settings as {@code SETTING=VALUE}; or a
   *     command for the broker that runs in this container
   */
  public static void main(String[] arguments) throws Exception {
    var settings = Stream.of(arguments).skip(2).map(text -> text.split("=", 2)).toList();
    if (arguments.length < 2 || settings.stream().anyMatch(pair -> pair.length < 2)) {
      System.err.println(
          "usage: HOST:PORT FOLDER [SETTING=VALUE]..., such as kafka-bootstrap.default.svc:9092 /data");
      System.err.println(
          "   or: send TOPIC    sends each line of the standard input to this broker");
      System.err.println(
          "   or: show TOPIC    prints the committed records of a topic of this broker");
      System.exit(64);
    }
    System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
    if (List.of("send", "show").contains(arguments[0])) {
      System.exit(runCommand(arguments[0], arguments[1]));
    }
    // Log4j's own would need java.desktop, which the image's runtime lacks.
    System.setProperty(
        "log4j2.loggerContextFactory",
        "org.apache.logging.log4j.simple.SimpleLoggerContextFactory");
    var options = options(arguments[0], Path.of(arguments[1]));
    for (var pair : settings) {
      options = options.with(pair[0], pair[1]);
    }
    BrokerMain.run(new BrokerCluster(options, List.of(PORTS)).properties(1, options));
  }

  private static int runCommand(String command, String topic) {
    var console = new TopicConsole("127.0.0.1:" + PORTS.internal(), topic);
    try {
      if ("send".equals(command)) {
        System.out.println("sent " + console.send(System.in) + " records to " + topic);
      } else {
        console.show(System.out, FIRST_RECORD_TIMEOUT);
      }
      return 0;
    } catch (IOException e) {
      System.err.println(command + ": " + e.getMessage());
      return 1;
    }
  }

  // The broker talks to itself over loopback: not every network lets a pod reach its own Service.
  private static BrokerOptions options(String address, Path folder) {
    var internal = "INTERNAL://127.0.0.1:" + PORTS.internal();
    return BrokerOptions.withDefaults(folder)
        .with(
            "listeners",
            "CLIENTS://0.0.0.0:%d,%s,CONTROLLER://127.0.0.1:%d"
                .formatted(PORTS.clients(), internal, PORTS.controller()))
        .with("advertised.listeners", "CLIENTS://" + address + "," + internal)
        .with("inter.broker.listener.name", "INTERNAL")
        .with("log.cleaner.dedupe.buffer.size", "4194304");
  }
}
