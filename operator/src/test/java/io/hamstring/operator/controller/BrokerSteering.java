package io.hamstring.operator.controller;

import io.hamstring.broker.BrokerRelay;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/**
 * A relay that decides whether the stale broker or a current one responds. It closes a connection
 * that carries a request for the wrong side, so the client retries until it picks the right one.
 */
final class BrokerSteering implements AutoCloseable {

  private static final Set<ApiKeys> LOOKUPS =
      Set.of(ApiKeys.METADATA, ApiKeys.FIND_COORDINATOR, ApiKeys.DESCRIBE_TOPIC_PARTITIONS);

  enum Route {
    ANY,
    ONLY_CURRENT,
    ONLY_STALE,
    /** Only the stale broker names leaders and coordinators. */
    STALE_LOOKUPS,
    /** {@link #ONLY_STALE} until the first read, then {@link #ANY}. */
    STALE_ONCE
  }

  private final int stale;
  private final BrokerRelay relay;
  private final Map<BrokerRelay.Broker, Boolean> leadsToStale = new ConcurrentHashMap<>();
  private final Set<ApiKeys> staleReads = ConcurrentHashMap.newKeySet();
  private final AtomicInteger partitionIncreases = new AtomicInteger();
  private volatile Route route = Route.ANY;

  /** The controller must have fenced the stale broker. */
  BrokerSteering(String servers, int stale, Executor threads) throws IOException {
    this.stale = stale;
    relay = new BrokerRelay(servers, null, this::exchange, threads);
  }

  String bootstrapServers() {
    return relay.bootstrapServers();
  }

  void use(Route next) {
    route = next;
  }

  /** The requests that the stale broker has received, without handshakes and lookups. */
  Set<ApiKeys> staleReads() {
    return Set.copyOf(staleReads);
  }

  /** How many requests for more partitions clients have sent to any broker. */
  int partitionIncreases() {
    return partitionIncreases.get();
  }

  private byte[] exchange(byte[] request, BrokerRelay.Broker broker) throws IOException {
    var api = RequestHeader.parse(ByteBuffer.wrap(request)).apiKey();
    if (api == ApiKeys.CREATE_PARTITIONS) {
      partitionIncreases.incrementAndGet();
    }
    boolean isStale = isStale(broker);
    boolean isRefused =
        switch (route) {
          case ANY -> false;
          case ONLY_CURRENT -> isStale;
          case ONLY_STALE -> !isStale;
          case STALE_LOOKUPS -> !isStale && LOOKUPS.contains(api);
          case STALE_ONCE -> !isStale && staleReads.isEmpty();
        };
    if (isRefused) {
      throw new IOException(api + " must go to another broker");
    }
    if (isStale && api != ApiKeys.API_VERSIONS && !LOOKUPS.contains(api)) {
      staleReads.add(api);
    }
    return broker.send(request);
  }

  /** Only the stale broker still lists itself. */
  private boolean isStale(BrokerRelay.Broker broker) throws IOException {
    if (!leadsToStale.containsKey(broker)) {
      var header = new RequestHeader(ApiKeys.DESCRIBE_CLUSTER, (short) 0, "steering", 0);
      var request =
          RequestUtils.serialize(
              header.data(), header.headerVersion(), new DescribeClusterRequestData(), (short) 0);
      var response =
          AbstractResponse.parseResponse(ByteBuffer.wrap(broker.send(request.array())), header);
      var listed = ((DescribeClusterResponseData) response.data()).brokers();
      leadsToStale.put(broker, listed.find(stale) != null);
    }
    return leadsToStale.get(broker);
  }

  @Override
  public void close() throws IOException {
    relay.close();
  }
}
