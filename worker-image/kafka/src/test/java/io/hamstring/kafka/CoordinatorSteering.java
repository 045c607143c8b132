package io.hamstring.kafka;

import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerRelay;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestHeader;

/** A relay that chooses the broker at which workers look up brokers and coordinators. */
final class CoordinatorSteering implements AutoCloseable {

  private final BrokerProcess current;
  private final BrokerProcess stale;
  private final BrokerRelay relay;
  private volatile boolean misleadsAdminClients;
  private volatile boolean hasJoined;

  CoordinatorSteering(String servers, BrokerProcess current, BrokerProcess stale, Executor threads)
      throws IOException {
    this.current = current;
    this.stale = stale;
    this.relay = new BrokerRelay(servers, null, this::exchange, threads);
  }

  String bootstrapServers() {
    return relay.bootstrapServers();
  }

  /**
   * The admin client of the next worker gets the stale broker's metadata, and after the worker has
   * joined its group, that broker's coordinator. Other clients ask the current broker.
   */
  void misleadAdminClients() {
    hasJoined = false;
    misleadsAdminClients = true;
  }

  void stopMisleading() {
    misleadsAdminClients = false;
  }

  private byte[] exchange(byte[] request, BrokerRelay.Broker broker) throws IOException {
    var header = RequestHeader.parse(ByteBuffer.wrap(request));
    var key = header.apiKey();
    if (key == ApiKeys.JOIN_GROUP || key == ApiKeys.CONSUMER_GROUP_HEARTBEAT) {
      hasJoined = true;
    }
    if (key != ApiKeys.METADATA && key != ApiKeys.FIND_COORDINATOR) {
      return broker.send(request);
    }
    boolean isMisled =
        misleadsAdminClients
            && header.clientId().endsWith("-cleanup")
            && (key == ApiKeys.METADATA || hasJoined);
    return relay.sendTo((isMisled ? stale : current).bootstrapServers(), request);
  }

  @Override
  public void close() throws IOException {
    relay.close();
  }
}
