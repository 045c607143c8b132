package io.hamstring.operator.kafka;

import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FenceProducersOptions;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.common.KafkaFuture;

/**
 * The two requests that fence a worker. The caller decides whether it may.
 *
 * @param timeoutMs of each request; null for that of the client
 */
public record FencingRequests(Admin admin, Integer timeoutMs) {

  /**
   * Ends the open transaction of one ID. It takes no list of IDs, because Kafka answers that more
   * slowly.
   */
  public KafkaFuture<Void> fenceProducer(String transactionalId) {
    var options = new FenceProducersOptions().timeoutMs(timeoutMs);
    return admin.fenceProducers(List.of(transactionalId), options).all();
  }

  /** Removes a static member from its group. The broker logs the reason. */
  public KafkaFuture<Void> removeMember(String group, String instanceId, String reason) {
    var member = new MemberToRemove(instanceId);
    var options = new RemoveMembersFromConsumerGroupOptions(List.of(member));
    options.reason("hamstring-operator: " + reason);
    options.timeoutMs(timeoutMs);
    return admin.removeMembersFromConsumerGroup(group, options).memberResult(member);
  }
}
