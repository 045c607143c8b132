package io.hamstring.broker;

import io.hamstring.broker.TopicConsole.Format;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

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
    System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
    if (arguments.length < 2) {
      System.exit(usage());
    }
    var further = List.of(arguments).subList(2, arguments.length);
    if (List.of("send", "show").contains(arguments[0])) {
      System.exit(
          switch (String.join("=", further)) {
            case "", "--format=lines" -> runCommand(arguments[0], arguments[1], Format.LINES);
            case "--format=records" -> runCommand(arguments[0], arguments[1], Format.RECORDS);
            default -> usage();
          });
    }
    var settings = further.stream().map(text -> text.split("=", 2)).toList();
    if (settings.stream().anyMatch(pair -> pair.length < 2)) {
      System.exit(usage());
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

  private static int usage() {
    System.err.print(
        """
        usage: HOST:PORT FOLDER [SETTING=VALUE]..., such as kafka-bootstrap.default.svc:9092 /data
           or: send TOPIC [--format lines|records]    sends each line of the standard input to this broker
           or: show TOPIC [--format lines|records]    prints the committed records of a topic of this broker
        With lines, the default, a line is a value. With records, it is JSON such as {"key": "a", "value": {"id": 1}}.
        """);
    return 64;
  }

  private static int runCommand(String command, String topic, Format format) {
    var console = new TopicConsole("127.0.0.1:" + PORTS.internal(), topic, format);
    try {
      if ("send".equals(command)) {
        long sent = console.send(System.in, note -> System.err.println("send: " + note));
        System.out.println("sent " + sent + " records to " + topic);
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
