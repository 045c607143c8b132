package io.hamstring.operator.spec;

import com.fasterxml.jackson.databind.JsonNode;
import io.hamstring.api.v1alpha1.KafkaSpec;
import io.hamstring.contract.settings.KafkaSecurity;
import io.hamstring.contract.settings.ReservedClientSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/**
 * Validates additional client settings. It rejects settings that exactly-once processing depends
 * on, and invalid values. Messages contain names but no values, which may be secret.
 */
record KafkaClientSettingsValidator(ProblemCollector problems) {

  private static final String SET_BY_WORKER = "the worker sets it";
  private static final String SET_BY_BROKERS =
      "with groupProtocol consumer, the brokers control it";

  private static final Map<String, String> RESERVED =
      Map.ofEntries(
          Map.entry("bootstrap.servers", "use spec.kafka.bootstrapServers"),
          Map.entry("config.providers", SET_BY_WORKER),
          Map.entry("sasl.jaas.config", "it contains a password; use spec.kafka.authentication"),
          Map.entry("ssl.key.password", "it is a secret; use spec.kafka.authentication"),
          Map.entry("ssl.keystore.key", "it is a secret; use spec.kafka.authentication"),
          Map.entry("ssl.keystore.password", "it is a secret; use spec.kafka.authentication"),
          Map.entry("ssl.truststore.password", "it is a secret; use spec.kafka.tls"));

  private static final Map<String, String> RESERVED_FOR_CONSUMER =
      Map.of(
          "group.id", "use stages[].group",
          "group.protocol", "use spec.kafka.groupProtocol",
          "auto.offset.reset", "use spec.kafka.autoOffsetReset",
          "max.poll.interval.ms", "use spec.timeouts.maxPollInterval",
          "session.timeout.ms", "use spec.timeouts.session");

  private static final Map<String, String> RESERVED_FOR_PRODUCER =
      Map.of(
          "retries", "use spec.timeouts.message, which limits the retries",
          "transaction.timeout.ms", "use spec.timeouts.transaction",
          "max.block.ms", "use spec.timeouts.transactionApi",
          "delivery.timeout.ms", "use spec.timeouts.message",
          "request.timeout.ms", "use spec.timeouts.message; it is half of that");

  /** Kafka splits a list in time that is quadratic in the length of such a gap. */
  private static final Pattern LONG_GAP = Pattern.compile("(?<!\\s)\\s{257}");

  private static final Map<GroupProtocol, Map<String, String>> RESERVED_BY_PROTOCOL =
      Map.of(
          GroupProtocol.CONSUMER,
          Map.of(
              "session.timeout.ms", SET_BY_BROKERS,
              "heartbeat.interval.ms", SET_BY_BROKERS,
              "partition.assignment.strategy", SET_BY_BROKERS + "; use group.remote.assignor"),
          GroupProtocol.CLASSIC,
          Map.of("group.remote.assignor", "it requires groupProtocol consumer"));

  Map<String, String> consumer(KafkaSpec kafka, GroupProtocol protocol) {
    var refused = reservedFor(kafka);
    if (kafka.rack != null) {
      refused.put("client.rack", "use spec.kafka.rack");
    }
    refused.putAll(RESERVED_FOR_CONSUMER);
    refused.putAll(RESERVED_BY_PROTOCOL.get(protocol));
    ReservedClientSettings.CONSUMER.forEach(name -> refused.putIfAbsent(name, SET_BY_WORKER));
    return checked(
        "spec.kafka.consumerConfig", kafka.consumerConfig, refused, ConsumerConfig.configDef());
  }

  Map<String, String> producer(KafkaSpec kafka, Duration message) {
    var path = "spec.kafka.producerConfig";
    var refused = reservedFor(kafka);
    refused.putAll(RESERVED_FOR_PRODUCER);
    ReservedClientSettings.PRODUCER.forEach(name -> refused.putIfAbsent(name, SET_BY_WORKER));
    var settings = checked(path, kafka.producerConfig, refused, ProducerConfig.configDef());
    atMost(path, settings, "linger.ms", message.toMillis() / 2, "half of spec.timeouts.message");
    atMost(
        path,
        settings,
        "max.in.flight.requests.per.connection",
        5,
        "because higher values can reorder records");
    return settings;
  }

  /** Compares the results of {@link #consumer} and {@link #producer}. */
  void compare(KafkaSpec kafka, Map<String, String> consumer, Map<String, String> producer) {
    new SecuritySettingsCheck(kafka, consumer, producer, ProducerConfig.configDef(), problems)
        .run();
  }

  /**
   * The settings that users must not set, with the reason. If the spec has TLS or authentication
   * settings, they include all security settings of the client.
   */
  private static Map<String, String> reservedFor(KafkaSpec kafka) {
    var reserved = new HashMap<>(RESERVED);
    if (kafka.tls != null || kafka.authentication != null) {
      KafkaSecurity.RESERVED_CLIENT_SETTINGS.forEach(
          name ->
              reserved.putIfAbsent(name, "spec.kafka.tls and spec.kafka.authentication set it"));
    }
    return reserved;
  }

  Map<String, String> texts(String path, JsonNode config) {
    var texts = new TreeMap<String, String>();
    if (config == null) {
      return texts;
    }
    for (var entry : config.properties()) {
      var value = entry.getValue();
      if (value.isNull() || value.isContainerNode()) {
        problems.add(
            ProblemCollector.pathOf(path, entry.getKey()),
            "is not a single value",
            "set a string or a number");
      } else {
        texts.put(
            entry.getKey(),
            value.isIntegralNumber() ? value.bigIntegerValue().toString() : value.asText());
      }
    }
    return texts;
  }

  private Map<String, String> checked(
      String path, JsonNode config, Map<String, String> refused, ConfigDef known) {
    var settings = new TreeMap<String, String>();
    texts(path, config)
        .forEach(
            (name, value) -> {
              var field = ProblemCollector.pathOf(path, name);
              var key = known.configKeys().get(name);
              if (refused.containsKey(name)) {
                problems.add(field, "cannot be set here", "remove it: " + refused.get(name));
              } else if (key == null) {
                problems.warn(field, "is not a Kafka client setting");
                settings.put(name, value);
              } else if (key.type == ConfigDef.Type.LIST && LONG_GAP.matcher(value).find()) {
                problems.add(
                    field,
                    "contains more than 256 consecutive whitespace characters",
                    "remove them");
              } else if (isValid(key, value)) {
                settings.put(name, value);
              } else {
                problems.add(field, "has a value that the Kafka client rejects", remedy(key));
              }
            });
    return settings;
  }

  private static String remedy(ConfigDef.ConfigKey key) {
    boolean isNumber = key.type == ConfigDef.Type.INT || key.type == ConfigDef.Type.LONG;
    return "set a value of type "
        + key.type.toString().toLowerCase(Locale.ROOT)
        + (key.validator == null ? "" : ", " + key.validator)
        + (isNumber ? ", without a unit" : "");
  }

  private static boolean isValid(ConfigDef.ConfigKey key, String value) {
    if (key.type == ConfigDef.Type.CLASS) {
      // Kafka would load and initialize the class, but only the worker's image has to contain it.
      return value.strip().matches("\\p{javaJavaIdentifierStart}[\\p{javaJavaIdentifierPart}.]*");
    }
    try {
      var parsed = ConfigDef.parseType(key.name, value, key.type);
      if (key.validator != null) {
        key.validator.ensureValid(key.name, parsed);
      }
      return true;
    } catch (ConfigException refused) {
      return false;
    }
  }

  private void atMost(
      String path, Map<String, String> settings, String name, long bound, String which) {
    var value = settings.get(name);
    if (value != null && Long.parseLong(value.trim()) > bound) {
      problems.add(
          ProblemCollector.pathOf(path, name),
          "is " + value,
          "set at most " + bound + ", " + which);
    }
  }
}
