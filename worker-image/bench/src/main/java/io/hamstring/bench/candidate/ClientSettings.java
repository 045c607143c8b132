package io.hamstring.bench.candidate;

import static org.awaitility.Awaitility.await;

import io.hamstring.kafka.ExactlyOnceProcessor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;

/**
 * The speed-related settings of the Kafka clients in Hamstring's library. All other candidates use
 * the same settings. The settings are read from running clients, so a changed default automatically
 * applies to every candidate.
 */
public record ClientSettings(Map<String, String> consumer, Map<String, String> producer) {

  private static final String REPORTERS = "metric.reporters";
  private static final String GROUP_ID = "group.id";
  private static final String TRANSACTIONAL_ID = "transactional.id";

  private static final Pattern AFFECTS_SPEED =
      Pattern.compile(
          ".*(fetch|buffer|batch|linger|backoff|compression|partitioner|flight|crcs|heartbeat).*"
              + "|max\\.poll\\.records|enable\\.metrics\\.push");

  /**
   * The client settings captured by {@link Observer}. The map has two keys: the literal {@code
   * "group.id"} for the consumer, and {@code "transactional.id"} for the producer.
   */
  private static final Map<String, Map<String, String>> OBSERVED = new ConcurrentHashMap<>();

  /**
   * Starts a processor with default settings on an empty topic, and returns the settings of its
   * Kafka clients.
   */
  public static ClientSettings ofLibrary(String servers, String topic, Path folder)
      throws IOException {
    var processor =
        ExactlyOnceProcessor.builder(servers, topic)
            .from(topic)
            .stateFolder(folder)
            .clientProperties(Map.of(REPORTERS, Observer.class.getName()))
            .start((_, _) -> {});
    try (processor) {
      await().atMost(Duration.ofMinutes(1)).until(() -> OBSERVED.size() == 2);
    }
    return new ClientSettings(OBSERVED.get(GROUP_ID), OBSERVED.get(TRANSACTIONAL_ID));
  }

  /**
   * A copy without {@code linger.ms}, so that the candidate uses its own default for that setting.
   */
  ClientSettings withoutLinger() {
    var others = new TreeMap<>(producer);
    others.remove("linger.ms");
    return new ClientSettings(consumer, others);
  }

  ClientSettings withBatchSize(int bytes) {
    var others = new TreeMap<>(producer);
    others.put("batch.size", Integer.toString(bytes));
    return new ClientSettings(consumer, others);
  }

  /** The properties of a consumer that commits its offsets itself. */
  Map<String, Object> consumerOf(Candidate.CopyTask task) {
    var properties = new HashMap<String, Object>(consumer);
    properties.put("bootstrap.servers", task.bootstrapServers());
    properties.put(GROUP_ID, task.group());
    properties.put("enable.auto.commit", false);
    properties.put("isolation.level", "read_committed");
    properties.put("auto.offset.reset", "earliest");
    return properties;
  }

  Map<String, Object> producerOf(Candidate.CopyTask task, boolean transactional) {
    var properties = new HashMap<String, Object>(producer);
    properties.put("bootstrap.servers", task.bootstrapServers());
    if (transactional) {
      properties.put(TRANSACTIONAL_ID, task.group());
    }
    return properties;
  }

  /** A metrics reporter that captures a client's settings, which Kafka passes to each reporter. */
  public static final class Observer implements MetricsReporter {

    @Override
    public void configure(Map<String, ?> settings) {
      var relevant = new TreeMap<String, String>();
      settings.forEach(
          (name, value) -> {
            if (AFFECTS_SPEED.matcher(name).matches()) {
              relevant.put(name, value.toString());
            }
          });
      // Reset metric.reporters to the library's default, which is empty. The observed value names
      // this reporter.
      relevant.put(REPORTERS, "");
      for (var kind : List.of(GROUP_ID, TRANSACTIONAL_ID)) {
        if (settings.containsKey(kind)) {
          OBSERVED.put(kind, relevant);
        }
      }
    }

    @Override
    public void init(List<KafkaMetric> metrics) {}

    @Override
    public void metricChange(KafkaMetric metric) {}

    @Override
    public void metricRemoval(KafkaMetric metric) {}

    @Override
    public void close() {}
  }
}
