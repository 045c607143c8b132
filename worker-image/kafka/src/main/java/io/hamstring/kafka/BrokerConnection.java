package io.hamstring.kafka;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.SendBuilder;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Time;

/**
 * A connection to one broker, for requests that Kafka's clients do not offer. It has their TLS and
 * SASL, and throws {@link KafkaException} like them. Not thread-safe.
 */
final class BrokerConnection implements AutoCloseable {

  private static final long NO_IDLE_LIMIT = -1;

  private final Metrics metrics = new Metrics();
  private final Node broker;
  private final String clientId;
  private final long deadline;
  private final Selector selector;
  private boolean isConnected;
  private int correlationId;

  /**
   * @param deadline the monotonic time at which all requests fail
   */
  BrokerConnection(AbstractConfig config, Node broker, long deadline) {
    this.broker = broker;
    this.clientId = config.getString(CommonClientConfigs.CLIENT_ID_CONFIG);
    this.deadline = deadline;
    this.selector = newSelector(config, metrics);
  }

  /** By reflection, because the parameter {@code LogContext} has another package since 4.4. */
  private static Selector newSelector(AbstractConfig config, Metrics metrics) {
    try {
      var createChannels =
          Arrays.stream(ClientUtils.class.getMethods())
              .filter(method -> method.getName().equals("createChannelBuilder"))
              .filter(method -> method.getParameterCount() == 3)
              .findFirst()
              .orElseThrow(() -> new NoSuchMethodException("createChannelBuilder"));
      var logType = createChannels.getParameterTypes()[2];
      var log = logType.getConstructor().newInstance();
      var channels = createChannels.invoke(null, config, Time.SYSTEM, log);
      return Selector.class
          .getConstructor(
              long.class, Metrics.class, Time.class, String.class, ChannelBuilder.class, logType)
          .newInstance(NO_IDLE_LIMIT, metrics, Time.SYSTEM, "markers", channels, log);
    } catch (ReflectiveOperationException failed) {
      throw failed.getCause() instanceof KafkaException cause
          ? cause
          : new KafkaException(
              "this version of kafka-clients is not supported; use 4.1 to 4.4", failed);
    }
  }

  /** Sends a request and waits for its response. */
  <T extends ApiMessage> T send(ApiMessage request, int version, Class<T> responseType) {
    var header =
        new RequestHeader(
            ApiKeys.forId(request.apiKey()), (short) version, clientId, ++correlationId);
    try {
      connect();
      selector.send(
          new NetworkSend(broker.idString(), SendBuilder.buildRequestSend(header, request)));
      do {
        poll();
      } while (selector.completedReceives().isEmpty());
    } catch (IOException | TimeoutException failed) {
      throw new KafkaException("no answer from broker " + broker.id(), failed);
    }
    var payload = selector.completedReceives().iterator().next().payload();
    return responseType.cast(AbstractResponse.parseResponse(payload, header).data());
  }

  private void connect() throws IOException, TimeoutException {
    if (!isConnected) {
      int size = Selectable.USE_DEFAULT_BUFFER_SIZE;
      var address = new InetSocketAddress(broker.host(), broker.port());
      selector.connect(broker.idString(), address, size, size);
      while (!selector.isChannelReady(broker.idString())) {
        poll();
      }
      isConnected = true;
    }
  }

  private void poll() throws IOException, TimeoutException {
    long millis = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
    if (millis <= 0 || Thread.currentThread().isInterrupted()) {
      throw new TimeoutException("the time for the transaction's markers is over");
    }
    selector.poll(millis);
    var closed = selector.disconnected().get(broker.idString());
    if (closed != null) {
      throw new IOException("the connection was closed", closed.exception());
    }
  }

  @Override
  public void close() {
    try (metrics) {
      selector.close();
    }
  }
}
