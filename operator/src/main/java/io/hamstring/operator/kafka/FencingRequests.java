package io.hamstring.operator.kafka;

import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FenceProducersOptions;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.common.KafkaFuture;

/**
 * The two admin requests that fence a worker. The caller decides whether fencing is safe.
 *
 * @param timeoutMs the timeout of each request; null for the client's default
 */
public record FencingRequests(Admin admin, Integer timeoutMs) {

  /**
   * Aborts the open transaction of one transactional ID. IDs are fenced one at a time, because
   * Kafka responds more slowly to a list of IDs.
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
