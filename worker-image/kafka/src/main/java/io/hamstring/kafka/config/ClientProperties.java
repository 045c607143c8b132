package io.hamstring.kafka.config;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.settings.ConnectTimeouts;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.internals.KeepAliveProbes;
import io.hamstring.recovery.client.MemoryBudget;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.consumer.StickyAssignor;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Builds the configuration properties of the Kafka clients of one incarnation. Defaults come first,
 * then the user's settings, and last the settings that exactly-once processing requires.
 *
 * <p>The consumer keeps the default {@code retry.backoff.ms}, because an idle consumer wakes up
 * that often.
 */
public record ClientProperties(
    WorkerSettings worker,
    Incarnation incarnation,
    SecretFiles secrets,
    MemoryBudget memoryBudget,
    LoginSpeed loginSpeed) {

  private static final int TOKEN_TIMEOUT_MILLIS = 10_000;
  private static final int MIN_BYTES_PER_MILLISECOND = 500;

  /** It includes opening the connection, so a slow broker has to respond twice within it. */
  private static final int MIN_ADMIN_REQUEST_MILLIS = 7_000;

  private static final String FILE_SCHEME = "file://";
  private static final String ASSIGNORS = "partition.assignment.strategy";

  /** The clients' own sizes of socket buffers allow only 64 or 128 KiB in each round trip. */
  private static final int SIZED_BY_SYSTEM = -1;

  private static final List<Class<? extends ConsumerPartitionAssignor>> KAFKA_ASSIGNORS =
      List.of(
          CooperativeStickyAssignor.class,
          RangeAssignor.class,
          RoundRobinAssignor.class,
          StickyAssignor.class);

  public ClientProperties(
      WorkerSettings worker,
      Incarnation incarnation,
      SecretFiles secrets,
      MemoryBudget memoryBudget) {
    this(worker, incarnation, secrets, memoryBudget, new LoginSpeed(false));
  }

  public ClientProperties with(LoginSpeed other) {
    return new ClientProperties(worker, incarnation, secrets, memoryBudget, other);
  }

  /**
   * @param offersAllAssignors whether the consumer also offers Kafka's own assignors; the
   *     configured ones remain preferred
   */
  public Map<String, Object> consumer(boolean offersAllAssignors) {
    var kafka = worker.kafka();
    boolean isClassic = kafka.groupProtocol() == GroupProtocol.CLASSIC;
    var properties = new LinkedHashMap<String, Object>();
    // After a takeover, the first fetch of a new partition waits until the current one ends.
    properties.put("fetch.max.wait.ms", 250);
    properties.put("max.poll.records", 1_000);
    properties.put("fetch.max.bytes", memoryBudget.response());
    properties.put("max.partition.fetch.bytes", memoryBudget.partitionInResponse());
    properties.put("receive.buffer.bytes", SIZED_BY_SYSTEM);
    properties.put("metadata.max.age.ms", 60_000);
    // Limits how long joining again can block the processing.
    properties.put("default.api.timeout.ms", millis(worker.timeouts().transactionApi()));
    disableMetricReporters(properties);
    if (isClassic) {
      // A member learns about a rebalance from the response to its next heartbeat.
      properties.put("heartbeat.interval.ms", 250);
      properties.put(ASSIGNORS, CooperativeStickyAssignor.class.getName());
    }
    properties.putAll(kafka.consumerConfig());
    properties.putIfAbsent("request.timeout.ms", fetchTimeoutMillis(properties));
    addCommon(properties);
    properties.put("group.id", worker.stage().group());
    properties.put("group.protocol", kafka.groupProtocol().id());
    properties.put("group.instance.id", incarnation.instanceId());
    properties.put("enable.auto.commit", false);
    properties.put("isolation.level", "read_committed");
    properties.put("auto.offset.reset", "none");
    properties.put("allow.auto.create.topics", false);
    properties.put("max.poll.interval.ms", millis(worker.timeouts().maxPollInterval()));
    if (isClassic) {
      properties.put("session.timeout.ms", millis(worker.timeouts().session()));
    }
    if (offersAllAssignors) {
      properties.computeIfPresent(
          ASSIGNORS, (name, configured) -> withKafkaAssignors(configured.toString()));
    }
    return properties;
  }

  /**
   * A consumer notices a lost broker only by this timeout, and Kafka needs about 10 seconds for new
   * leaders. A large response gets more time, up to the client's default.
   */
  private static int fetchTimeoutMillis(Map<String, Object> properties) {
    long transfer = number(properties.get("fetch.max.bytes")) / MIN_BYTES_PER_MILLISECOND;
    long wait = number(properties.get("fetch.max.wait.ms"));
    return millis(Duration.ofMillis(wait + Math.max(10_000, Math.min(transfer, 30_000))));
  }

  /** That of a consumer. For a value from a config provider, it assumes the default. */
  public static Duration requestTimeoutOf(Map<String, Object> properties) {
    long millis = number(properties.get("request.timeout.ms"));
    return Duration.ofMillis(millis > 0 ? millis : fetchTimeoutMillis(properties));
  }

  /** The client reports a value that is no number. */
  private static long number(Object setting) {
    var text = String.valueOf(setting).trim();
    return text.matches("\\d{1,10}") ? Long.parseLong(text) : 0;
  }

  /** The properties of a consumer without a group that reads whole partitions. */
  public Map<String, Object> changelogConsumer() {
    var properties = new LinkedHashMap<String, Object>();
    disableMetricReporters(properties);
    properties.put("receive.buffer.bytes", SIZED_BY_SYSTEM);
    properties.putAll(worker.kafka().consumerConfig());
    properties.keySet().removeIf(name -> name.startsWith("group."));
    addCommon(properties);
    properties.put("client.id", incarnation.instanceId() + "-restore");
    properties.put("enable.auto.commit", false);
    properties.put("isolation.level", "read_committed");
    properties.put("auto.offset.reset", "none");
    properties.put("allow.auto.create.topics", false);
    // A partition that joins a restore waits until the running fetch has ended.
    properties.put("fetch.max.wait.ms", 10);
    properties.put("retry.backoff.ms", 10);
    properties.put("max.poll.records", 2_000);
    properties.put("fetch.max.bytes", memoryBudget.response());
    properties.put("max.partition.fetch.bytes", memoryBudget.response());
    properties.putIfAbsent("request.timeout.ms", fetchTimeoutMillis(properties));
    return properties;
  }

  private static List<String> withKafkaAssignors(String configured) {
    var names = new LinkedHashSet<>(List.of(configured.trim().split("\\s*,\\s*")));
    KAFKA_ASSIGNORS.forEach(assignor -> names.add(assignor.getName()));
    return List.copyOf(names);
  }

  public CommitRetry commitRetry() {
    return CommitRetry.of(worker.stage().type(), worker.timeouts());
  }

  public Map<String, Object> producer() {
    var timeouts = worker.timeouts();
    var properties = new LinkedHashMap<String, Object>();
    properties.put("linger.ms", 5);
    properties.put("batch.size", 64 * 1024);
    properties.put("buffer.memory", memoryBudget.producer());
    properties.put("send.buffer.bytes", SIZED_BY_SYSTEM);
    // A new transaction retries after this time while the previous one is still being completed.
    // CoordinatorBackOff lengthens it in a longer wait.
    properties.put("retry.backoff.ms", 2);
    disableMetricReporters(properties);
    properties.putAll(worker.kafka().producerConfig());
    addCommon(properties);
    properties.put("transactional.id", incarnation.transactionalId());
    properties.put("transaction.timeout.ms", millis(timeouts.transaction()));
    properties.put("max.block.ms", millis(commitRetry().callTimeout()));
    properties.put("delivery.timeout.ms", millis(timeouts.message()));
    properties.put("request.timeout.ms", millis(timeouts.message().dividedBy(2)));
    properties.put("acks", "all");
    properties.put("enable.idempotence", true);
    properties.put("key.serializer", ByteArraySerializer.class.getName());
    properties.put("value.serializer", ByteArraySerializer.class.getName());
    return properties;
  }

  /** The properties of the admin client, which connects in the same way as the consumer. */
  public Map<String, Object> admin() {
    var properties = new LinkedHashMap<String, Object>();
    // Aborting an open transaction takes one retry while its markers are written.
    properties.put("retry.backoff.ms", 5);
    disableMetricReporters(properties);
    var known = new HashMap<>(worker.kafka().consumerConfig());
    // Names that no client knows belong to plug-ins, such as config providers.
    known
        .keySet()
        .removeIf(
            name ->
                ConsumerConfig.configNames().contains(name)
                    && !AdminClientConfig.configNames().contains(name));
    properties.putAll(known);
    addCommon(properties);
    properties.put("client.id", incarnation.instanceId() + "-cleanup");
    properties.put("request.timeout.ms", millis(adminRequestTimeout()));
    properties.put("default.api.timeout.ms", millis(worker.timeouts().transactionApi()));
    return properties;
  }

  /** A call that first asks a lost broker has time to ask another one. This also limits a login. */
  public Duration adminRequestTimeout() {
    int call = millis(worker.timeouts().transactionApi());
    return Duration.ofMillis(
        loginSpeed.isSlow() ? call : Math.max(call / 3, Math.min(call, MIN_ADMIN_REQUEST_MILLIS)));
  }

  private void addCommon(Map<String, Object> properties) {
    properties.put("bootstrap.servers", worker.kafka().bootstrapServers());
    properties.put("client.id", incarnation.instanceId());
    if (ConnectTimeouts.SETTINGS.keySet().stream().noneMatch(properties::containsKey)) {
      // A user who sets one of these has a network that needs more patience.
      if (!loginSpeed.isSlow()) {
        properties.putAll(ConnectTimeouts.SETTINGS);
      }
      properties.merge(
          "metric.reporters",
          KeepAliveProbes.class.getName(),
          (own, probes) -> own.toString().isBlank() ? probes : own + "," + probes);
    }
    if (worker.kafka().security().credentials().tokens() != null) {
      // The client would wait for the token endpoint for ever.
      properties.putIfAbsent("sasl.login.connect.timeout.ms", TOKEN_TIMEOUT_MILLIS);
      properties.putIfAbsent("sasl.login.read.timeout.ms", TOKEN_TIMEOUT_MILLIS);
    }
    properties.putAll(worker.kafka().security().clientSettings(secrets::read));
  }

  /**
   * Allows the clients to get access tokens from the configured source. Kafka 4 reads tokens only
   * from URLs and files in two JVM-wide lists, which are empty by default.
   */
  public void allowTokenSource() {
    var tokens = worker.kafka().security().credentials().tokens();
    if (tokens != null) {
      addSystemProperty("org.apache.kafka.sasl.oauthbearer.allowed.urls", tokens.url());
      if (tokens.url().startsWith(FILE_SCHEME)) {
        addSystemProperty(
            "org.apache.kafka.sasl.oauthbearer.allowed.files",
            tokens.url().substring(FILE_SCHEME.length()));
      }
    }
  }

  private static void addSystemProperty(String name, String source) {
    System.getProperties()
        .merge(
            name,
            source,
            (allowed, added) ->
                List.of(allowed.toString().split(",")).contains(source)
                    ? allowed
                    : allowed + "," + added);
  }

  // The worker publishes the metrics over HTTP, so JMX and pushed client telemetry are not needed.
  private static void disableMetricReporters(Map<String, Object> properties) {
    properties.put("metric.reporters", "");
    properties.put("enable.metrics.push", false);
  }

  private static int millis(Duration duration) {
    return (int) Math.min(duration.toMillis(), Integer.MAX_VALUE);
  }
}
