package io.hamstring.broker;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Options for starting a broker.
 *
 * @param folder folder for data, settings and log; existing data is kept
 * @param properties additional broker settings
 * @param jvmOptions options for the broker's JVM
 * @param security authentication and authorization of clients
 * @param kafkaJars folder with the jars of another Kafka version, or null for the default version
 */
public record BrokerOptions(
    Path folder,
    Map<String, String> properties,
    List<String> jvmOptions,
    BrokerSecurity security,
    Path kafkaJars) {

  // Optimising compilation does not pay off for a broker that runs for minutes.
  private static final List<String> SMALL_JVM =
      List.of(
          "-Xms64m", "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData");

  /**
   * For tests: no delay before the first rebalance, few partitions for internal topics, session
   * timeouts from 1 s, and timed-out transactions are aborted every second.
   */
  public static BrokerOptions forTests(Path folder) {
    return withDefaults(folder)
        .with("group.initial.rebalance.delay.ms", "0")
        .with("group.min.session.timeout.ms", "1000")
        .with("group.consumer.min.session.timeout.ms", "1000")
        .with("group.consumer.min.heartbeat.interval.ms", "100")
        .with("offsets.topic.num.partitions", "3")
        .with("transaction.state.log.num.partitions", "3")
        .with("transaction.abort.timed.out.transaction.cleanup.interval.ms", "1000")
        .with("log.cleaner.dedupe.buffer.size", "2097152");
  }

  /** Kafka's defaults for groups and transactions, for a single broker. */
  public static BrokerOptions withDefaults(Path folder) {
    return new BrokerOptions(
        folder.toAbsolutePath(), Map.of(), SMALL_JVM, BrokerSecurity.NONE, null);
  }

  public BrokerOptions with(String key, String value) {
    var more = new TreeMap<>(properties);
    more.put(key, value);
    return new BrokerOptions(folder, more, jvmOptions, security, kafkaJars);
  }

  /**
   * A copy whose broker advertises this host name to clients. It needs {@link BrokerSecurity},
   * which gives brokers a listener of their own.
   */
  public BrokerOptions withAdvertisedHost(String host) {
    return with(BrokerCluster.ADVERTISED_HOST, host);
  }

  public BrokerOptions withJvmOptions(List<String> others) {
    return new BrokerOptions(folder, properties, others, security, kafkaJars);
  }

  public BrokerOptions with(BrokerSecurity other) {
    return new BrokerOptions(folder, properties, jvmOptions, other, kafkaJars);
  }

  /** A copy for another Kafka version, from 3.7, whose jars are all in this folder. */
  public BrokerOptions withKafka(Path jars) {
    return new BrokerOptions(folder, properties, jvmOptions, security, jars);
  }

  BrokerOptions in(String name) {
    return new BrokerOptions(folder.resolve(name), properties, jvmOptions, security, kafkaJars);
  }
}
