package io.hamstring.kafka.library;

import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.contract.settings.KafkaSecurity;
import io.hamstring.contract.settings.ReservedClientSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.Kafka;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

/**
 * Converts an application's client properties to worker settings. Each property either takes effect
 * or is reported as refused. A refused property does not prevent startup, because applications
 * share their properties with other clients.
 */
public final class LibraryProperties {

  /**
   * The default {@code session.timeout.ms}. It is shorter than Kafka's 45 seconds, because the
   * library has no operator that removes a dead instance from the group.
   */
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);

  private static final Map<String, String> FIXED_VALUES =
      Map.of(
          "acks", "all",
          "allow.auto.create.topics", "false",
          "enable.auto.commit", "false",
          "enable.idempotence", "true",
          "isolation.level", "read_committed");

  /** The properties that have not been converted to a setting yet. */
  private final Map<String, String> remaining;

  private final List<String> problems = new ArrayList<>();
  private final Timeouts timeouts;
  private final Kafka kafka;

  public LibraryProperties(
      Map<String, String> properties,
      String bootstrapServers,
      String group,
      GroupProtocol defaultProtocol,
      Duration shutdown) {
    remaining = new TreeMap<>(properties);
    FIXED_VALUES.forEach(remaining::remove);
    remaining.remove("bootstrap.servers", bootstrapServers);
    remaining.remove("group.id", group);
    var protocol = takeChoice("group.protocol", defaultProtocol);
    // With a refused policy, a new group waits instead of reading records that it should skip.
    remaining.putIfAbsent("auto.offset.reset", "earliest");
    var reset = takeChoice("auto.offset.reset", OffsetReset.NONE);
    if (protocol == GroupProtocol.CONSUMER && remaining.containsKey("session.timeout.ms")) {
      problems.add(
          "session.timeout.ms is a setting of the brokers with the protocol consumer; remove it");
    }
    timeouts = takeTimeouts(shutdown);
    for (var name : List.copyOf(remaining.keySet())) {
      boolean isReserved =
          ReservedClientSettings.CONSUMER.contains(name)
              || ReservedClientSettings.PRODUCER.contains(name);
      if (isReserved && !name.equals("interceptor.classes")) {
        remaining.remove(name);
        problems.add(name + " is set by the processor itself; remove it");
      }
    }
    var consumer = ConsumerConfig.configNames();
    var producer = ProducerConfig.configNames();
    kafka =
        new Kafka(
            bootstrapServers,
            protocol,
            reset,
            KafkaSecurity.NONE,
            forClient(consumer, producer),
            forClient(producer, consumer));
  }

  /** The reasons why properties were not applied. */
  public List<String> refusals() {
    return List.copyOf(problems);
  }

  public Timeouts timeouts() {
    return timeouts;
  }

  public Kafka kafka() {
    return kafka;
  }

  private Timeouts takeTimeouts(Duration shutdown) {
    var defaults = Timeouts.DEFAULT;
    var transaction = takeMillis("transaction.timeout.ms", defaults.transaction());
    // Two thirds of the transaction timeout, the same ratio as between the defaults.
    var defaultDelivery = transaction.multipliedBy(2).dividedBy(3);
    var delivery = takeMillis("delivery.timeout.ms", defaultDelivery);
    if (delivery.compareTo(transaction) >= 0) {
      problems.add(
          "delivery.timeout.ms must be less than transaction.timeout.ms, which is "
              + transaction.toMillis());
      delivery = defaultDelivery;
    }
    var pollInterval = takeMillis("max.poll.interval.ms", defaults.maxPollInterval());
    var defaultCall =
        Collections.min(List.of(defaults.transactionApi(), pollInterval.dividedBy(2)));
    var call = takeMillis("max.block.ms", defaultCall);
    if (call.compareTo(pollInterval) >= 0) {
      problems.add(
          "max.block.ms must be less than max.poll.interval.ms, which is "
              + pollInterval.toMillis());
      call = defaultCall;
    }
    return new Timeouts(
        pollInterval,
        takeMillis("session.timeout.ms", SESSION_TIMEOUT),
        transaction,
        call,
        delivery,
        defaults.commitRetry(),
        shutdown);
  }

  private Duration takeMillis(String name, Duration defaultValue) {
    return take(name).amount(name, Duration.ofMillis(1), defaultValue, 10);
  }

  private <E extends Enum<E>> E takeChoice(String name, E defaultValue) {
    return take(name).choice(name, defaultValue.getDeclaringClass(), defaultValue);
  }

  private ConfigSection take(String name) {
    var value = remaining.remove(name);
    return ConfigSection.at(
        "", value == null ? Map.of() : Map.of(name, value.toLowerCase(Locale.ROOT)), problems);
  }

  /**
   * Returns the properties for the consumer or the producer, omitting those that only the other
   * client knows. A property that neither client knows belongs to a plug-in, and is passed to both.
   */
  private Map<String, String> forClient(Set<String> ownNames, Set<String> otherNames) {
    var own = new TreeMap<>(remaining);
    own.keySet().removeIf(name -> otherNames.contains(name) && !ownNames.contains(name));
    return own;
  }
}
