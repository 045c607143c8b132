package io.hamstring.operator.kafka;

import io.hamstring.contract.settings.ConnectTimeouts;
import io.hamstring.operator.kafka.internals.AdminClientFactory;
import io.hamstring.operator.kafka.internals.BrokerRouting;
import io.hamstring.operator.spec.HostNames;
import io.hamstring.operator.spec.Pipeline;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;

/**
 * A Kafka cluster and the operator's credentials for it.
 *
 * @param namespace the namespace in which host names are resolved; empty if they mean the same host
 *     everywhere, so that pipelines of all namespaces share a client
 * @param clientConfig additional client settings; never printed because they may contain secrets
 */
public record KafkaCluster(
    String bootstrapServers, String namespace, Map<String, String> clientConfig) {

  /** Timeout of each request for polling, unless the brokers respond slowly. */
  public static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

  /** A first call logs in at the bootstrap server, at any broker, and at the one that it needs. */
  private static final Duration CALL_WITH_LOGINS = CALL_TIMEOUT.multipliedBy(3);

  /** A first call to brokers that need three seconds for each of its six responses. */
  public static final Duration SLOW_FIRST_CALL = Duration.ofSeconds(20);

  /** The upper limit of a timeout that grows with slow brokers: 15 responses of three seconds. */
  public static final Duration MAX_CALL_TIMEOUT = Duration.ofSeconds(45);

  public KafkaCluster {
    clientConfig = Map.copyOf(clientConfig);
  }

  /** The cluster of a pipeline. */
  public static KafkaCluster of(Pipeline pipeline) {
    return seenFrom(
        pipeline.namespace(),
        pipeline.kafka().bootstrapServers(),
        pipeline.access().operatorClient());
  }

  /** The cluster that pods of {@code namespace} reach at these servers. */
  public static KafkaCluster seenFrom(
      String namespace, String bootstrapServers, Map<String, String> clientConfig) {
    var hasShortName =
        Stream.of(bootstrapServers.split("\\s*,\\s*"))
            .map(NamespaceHostResolver::hostOf)
            .anyMatch(HostNames::isShort);
    return new KafkaCluster(bootstrapServers, hasShortName ? namespace : "", clientConfig);
  }

  /**
   * Creates a client. It resolves the names of the bootstrap servers, and gets an OAuth token if it
   * needs one, but connects to no broker yet.
   *
   * @throws org.apache.kafka.common.KafkaException if the settings are refused, there is no token,
   *     or no bootstrap server has an address
   */
  public Admin createClient(String clientId) {
    return createClient(clientId, new ResponseSizeGuard());
  }

  /** Creates a client whose guard tells why it refused a response. */
  public Admin createClient(String clientId, ResponseSizeGuard guard) {
    return createClient(clientId, NamespaceHostResolver.of(namespace), guard);
  }

  /** Creates a client whose responses {@code staleGuard} can check. */
  public Admin createClient(
      String clientId, ResponseSizeGuard guard, StaleBrokerGuard staleGuard, Duration timeout) {
    return factory(clientId, NamespaceHostResolver.of(namespace), guard, timeout)
        .create(staleGuard.routing());
  }

  Admin createClient(String clientId, NamespaceHostResolver resolver, ResponseSizeGuard guard) {
    return factory(clientId, resolver, guard, CALL_TIMEOUT).create(new BrokerRouting());
  }

  /** Creates a client for a few calls, which also wait for slow logins and slow brokers. */
  public Admin createPatientClient(String clientId, StaleBrokerGuard staleGuard) {
    return patientFactory(clientId, SLOW_FIRST_CALL).create(staleGuard.routing());
  }

  /**
   * Creates a client that waits for slow logins, and uses only this broker's view of the leaders.
   */
  public Admin createClientAt(Node broker, String clientId, Duration timeout) {
    var routing = new BrokerRouting();
    routing.lookUpAt(broker);
    return patientFactory(clientId, timeout).create(routing);
  }

  private AdminClientFactory factory(
      String clientId, NamespaceHostResolver resolver, ResponseSizeGuard guard, Duration timeout) {
    return new AdminClientFactory(settings(clientId, resolver, timeout), resolver, guard::accepts);
  }

  private AdminClientFactory patientFactory(String clientId, Duration timeout) {
    var resolver = NamespaceHostResolver.of(namespace);
    var settings = settings(clientId, resolver, timeout);
    if (ConnectTimeouts.includeLogin(settings) && timeout.compareTo(CALL_WITH_LOGINS) < 0) {
      settings.put("default.api.timeout.ms", (int) CALL_WITH_LOGINS.toMillis());
    }
    return new AdminClientFactory(settings, resolver, new ResponseSizeGuard()::accepts);
  }

  private Map<String, Object> settings(
      String clientId, NamespaceHostResolver resolver, Duration timeout) {
    var settings = new HashMap<String, Object>(clientConfig);
    settings.put("bootstrap.servers", resolver.bootstrapServers(bootstrapServers));
    settings.put("client.id", clientId);
    // Fencing a producer with an open transaction takes one of these: 14 ms instead of 112 ms.
    settings.put("retry.backoff.ms", 5);
    settings.put("retry.backoff.max.ms", 500);
    settings.put("reconnect.backoff.max.ms", 1000);
    // A request includes opening the connection. A long call has time to ask another broker.
    int millis = (int) timeout.toMillis();
    settings.put(
        "request.timeout.ms", Math.max((int) CALL_TIMEOUT.toMillis() - 1000, millis * 2 / 5));
    settings.put("default.api.timeout.ms", millis - 500);
    settings.put("sasl.login.connect.timeout.ms", (int) CALL_TIMEOUT.toMillis());
    settings.put("sasl.login.read.timeout.ms", (int) CALL_TIMEOUT.toMillis());
    // The client repeats a failed request for a token for this long.
    settings.put("sasl.login.retry.backoff.max.ms", 1000L);
    settings.put("enable.metrics.push", false);
    settings.put("metric.reporters", "");
    return settings;
  }

  @Override
  public String toString() {
    return namespace.isEmpty() ? bootstrapServers : bootstrapServers + " in " + namespace;
  }
}
