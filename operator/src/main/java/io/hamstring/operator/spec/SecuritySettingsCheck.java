package io.hamstring.operator.spec;

import io.hamstring.api.v1alpha1.KafkaSpec;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigDef;

/**
 * Warns about a security setting that is missing for one of the clients that need it. These clients
 * are the workers' consumer, the workers' producer and the operator's own client.
 *
 * @param consumer the valid settings of {@code spec.kafka.consumerConfig}
 * @param producer the valid settings of {@code spec.kafka.producerConfig}
 * @param known Kafka's {@code ConfigDef} of the consumer or the producer; both define the same
 *     security settings
 */
record SecuritySettingsCheck(
    KafkaSpec kafka,
    Map<String, String> consumer,
    Map<String, String> producer,
    ConfigDef known,
    ProblemCollector problems) {

  private static final String CONSUMER = "spec.kafka.consumerConfig";
  private static final String PRODUCER = "spec.kafka.producerConfig";
  private static final String PROTOCOL = "security.protocol";

  /**
   * Matches the timeouts and token refresh settings, which are allowed to differ between clients.
   */
  private static final Pattern TIMING = Pattern.compile("sasl\\.login\\.(refresh\\..*|.*\\.ms)");

  /**
   * Matches the SASL settings that name a class or a file. They do not apply to the operator's
   * client, because the operator never loads a class or reads a file that these settings name.
   */
  private static final Pattern LOGIN_SOURCE = Pattern.compile("sasl\\..*\\.(class|file)");

  void run() {
    compare(CONSUMER, consumer, PRODUCER, producer);
    compare(PRODUCER, producer, CONSUMER, consumer);
    consumer.forEach(
        (name, value) -> {
          if (isNeeded(name, value)) {
            checkOperator(name);
          }
        });
  }

  private void compare(
      String path, Map<String, String> settings, String otherPath, Map<String, String> other) {
    settings.forEach(
        (name, value) -> {
          if (!other.containsKey(name) && isNeeded(name, value)) {
            problems.warn(
                ProblemCollector.pathOf(path, name),
                "is missing from %s, although both clients connect to the same brokers; set it there too"
                    .formatted(otherPath));
          }
        });
  }

  private void checkOperator(String name) {
    if (name.equals(PROTOCOL)) {
      problems.warn(
          ProblemCollector.pathOf(CONSUMER, name),
          "does not apply to the operator's client; use spec.kafka.tls and"
              + " spec.kafka.authentication instead");
    } else if (LOGIN_SOURCE.matcher(name).matches() && KafkaLogin.ofAdmin(kafka).isEmpty()) {
      problems.warn(
          ProblemCollector.pathOf(CONSUMER, name),
          "does not apply to the operator's client, which uses the workers' login; give the"
              + " operator its own login in spec.kafka.admin.authentication");
    }
  }

  /** Whether the setting changes how this pipeline's clients connect or log in. */
  private boolean isNeeded(String name, String value) {
    var key = known.configKeys().get(name);
    if (key == null || !isInUse(name) || TIMING.matcher(name).matches()) {
      return false;
    }
    if (name.equals(PROTOCOL)) {
      // Kafka ignores the case of this value.
      return !value.equalsIgnoreCase("PLAINTEXT");
    }
    // Do not compare a class setting with its default, because parsing the value would load the
    // class.
    return key.type == ConfigDef.Type.CLASS
        || !Objects.equals(ConfigDef.parseType(name, value, key.type), key.defaultValue);
  }

  private boolean isInUse(String name) {
    var protocol = consumer.getOrDefault(PROTOCOL, producer.getOrDefault(PROTOCOL, ""));
    if (name.startsWith("ssl.")) {
      return kafka.tls != null || protocol.contains("SSL");
    }
    if (name.startsWith("sasl.")) {
      return protocol.contains("SASL")
          || KafkaLogin.ofWorkers(kafka).filter(login -> login.reads(name)).isPresent();
    }
    return name.startsWith("security.");
  }
}
