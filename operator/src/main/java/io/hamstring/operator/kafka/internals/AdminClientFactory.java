package io.hamstring.operator.kafka.internals;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import org.apache.kafka.clients.BootstrapConfiguration;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.KafkaClient;
import org.apache.kafka.clients.LeastLoadedNode;
import org.apache.kafka.clients.MetadataRecoveryStrategy;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.KafkaAdminClient;
import org.apache.kafka.clients.admin.internals.AdminMetadataManager;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Assembles admin clients from Kafka's internal classes, because no setting gives them a host
 * resolver or limits the size of a response.
 *
 * <p>{@code KafkaInternalsTest} says what to check when Kafka is upgraded.
 */
public final class AdminClientFactory {

  /**
   * The network client's default request timeout. It never applies, because the admin client sets a
   * timeout on each request.
   */
  private static final int DEFAULT_REQUEST_TIMEOUT_MS = (int) Duration.ofHours(1).toMillis();

  private final AdminClientConfig config;
  private final HostLookup resolver;
  private final GuardedMemoryPool guard;
  private final LogContext logContext;

  /**
   * Creates a factory for clients with these {@code settings}. The clients refuse a response if
   * {@code acceptsSize} returns false for its size in bytes.
   */
  public AdminClientFactory(
      Map<String, Object> settings, HostLookup resolver, IntPredicate acceptsSize) {
    this.config = new AdminClientConfig(settings);
    this.resolver = resolver;
    this.guard = new GuardedMemoryPool(acceptsSize);
    this.logContext = new LogContext("[" + config.getString("client.id") + "] ");
  }

  /**
   * Creates an admin client. With OAuth, this method first fetches a token.
   *
   * @throws KafkaException if Kafka rejects the settings, or no token can be fetched
   */
  public Admin create(BrokerRouting routing) {
    ChannelBuilder channels = null;
    ImpatientSelector selector = null;
    try {
      var metadata = bootstrapMetadata();
      channels = channelBuilder();
      selector = new ImpatientSelector(config, channels, guard, routing, logContext);
      return adminOn(metadata, networkClient(metadata, selector, routing));
    } catch (RuntimeException | ReflectiveOperationException refused) {
      Utils.closeQuietly(selector == null ? channels : selector, "connections");
      throw new KafkaException("cannot create the admin client", refused);
    }
  }

  /** Uses reflection, because Kafka's factory method that takes a network client is not public. */
  private Admin adminOn(AdminMetadataManager metadata, KafkaClient network)
      throws ReflectiveOperationException {
    var create =
        KafkaAdminClient.class.getDeclaredMethod(
            "createInternal",
            AdminClientConfig.class,
            AdminMetadataManager.class,
            KafkaClient.class,
            Time.class);
    create.setAccessible(true);
    return (Admin) create.invoke(null, config, metadata, network, Time.SYSTEM);
  }

  private AdminMetadataManager bootstrapMetadata() {
    var addresses =
        ClientUtils.parseAndValidateAddresses(
            config.getList("bootstrap.servers"), config.getString("client.dns.lookup"));
    var metadata =
        new AdminMetadataManager(
            logContext,
            config.getLong("retry.backoff.ms"),
            config.getLong("metadata.max.age.ms"),
            false);
    metadata.update(Cluster.bootstrap(addresses), Time.SYSTEM.milliseconds());
    return metadata;
  }

  private ChannelBuilder channelBuilder() {
    var protocol = SecurityProtocol.forName(config.getString("security.protocol"));
    if (protocol == SecurityProtocol.PLAINTEXT || protocol == SecurityProtocol.SSL) {
      return ClientUtils.createChannelBuilder(config, Time.SYSTEM, logContext);
    }
    var settings = new HashMap<>(config.originals());
    settings.putAll(config.values());
    var mechanism = config.getString("sasl.mechanism");
    var login = JaasContext.loadClientContext(settings);
    if (mechanism.equals(OAuthBearerLoginModule.OAUTHBEARER_MECHANISM)) {
      settings.putAll(AccessTokens.settingsWithFirstToken(settings, login.configurationEntries()));
    }
    var builder = new GuardedSaslChannelBuilder(protocol, mechanism, login, logContext, guard);
    builder.configure(settings);
    return builder;
  }

  private NetworkClient networkClient(
      AdminMetadataManager metadata, ImpatientSelector selector, BrokerRouting routing) {
    return new NetworkClient(
        metadata.updater(),
        null,
        selector,
        config.getString("client.id"),
        1,
        config.getLong("reconnect.backoff.ms"),
        config.getLong("reconnect.backoff.max.ms"),
        config.getInt("send.buffer.bytes"),
        config.getInt("receive.buffer.bytes"),
        DEFAULT_REQUEST_TIMEOUT_MS,
        config.getLong("socket.connection.setup.timeout.ms"),
        config.getLong("socket.connection.setup.timeout.max.ms"),
        Time.SYSTEM,
        true,
        new SharedApiVersions(),
        null,
        logContext,
        resolver::resolve,
        null,
        config.getLong("metadata.recovery.rebootstrap.trigger.ms"),
        MetadataRecoveryStrategy.forName(config.getString("metadata.recovery.strategy")),
        BootstrapConfiguration.DISABLED,
        config.getBoolean("metadata.cluster.check.enable")) {
      @Override
      public LeastLoadedNode leastLoadedNode(long now) {
        return routing
            .lookupBroker()
            .map(broker -> new LeastLoadedNode(broker, true))
            .orElseGet(() -> super.leastLoadedNode(now));
      }

      /**
       * Keeps a connection that is still authenticating, even after the call that opened it has
       * timed out, so that the next call can use it.
       */
      @Override
      public void disconnect(String node) {
        if (!selector.isLoggingIn(node)) {
          super.disconnect(node);
        }
      }
    };
  }
}
