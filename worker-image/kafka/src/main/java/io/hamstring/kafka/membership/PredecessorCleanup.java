package io.hamstring.kafka.membership;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.kafka.common.AuthorizationHints;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.FenceProducersOptions;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclOperation;

/**
 * Removes what earlier restarts of this pod left at the brokers. Their open transactions would
 * block readers, and their group memberships would keep partitions until the session times out.
 */
public record PredecessorCleanup(Admin admin, Duration timeout) {

  private static final String FAILURE = "cleaning up after earlier restarts of this pod";

  /**
   * Fences the transactional ids of earlier restarts. One call per id is faster than one call for
   * all.
   */
  public void fenceProducers(List<Incarnation> predecessors) {
    var options = new FenceProducersOptions().timeoutMs((int) timeout.toMillis());
    var calls = new ArrayList<Future<Void>>();
    for (var incarnation : predecessors) {
      calls.add(admin.fenceProducers(Set.of(incarnation.transactionalId()), options).all());
    }
    calls.forEach(this::await);
  }

  /** Ignores members that do not exist. If the brokers cannot remove members, they time out. */
  public void removeMembers(String group, List<Incarnation> members) {
    var toRemove = new ArrayList<MemberToRemove>();
    members.forEach(member -> toRemove.add(new MemberToRemove(member.instanceId())));
    var options = new RemoveMembersFromConsumerGroupOptions(toRemove);
    options.reason("the pod's worker has restarted");
    options.timeoutMs((int) timeout.toMillis());
    var result = admin.removeMembersFromConsumerGroup(group, options);
    toRemove.forEach(member -> awaitRemoval(result.memberResult(member)));
  }

  /**
   * What the cluster says about topics.
   *
   * @param inputs the input topics that exist and may be described
   * @param notWritable the output topics that this worker may not write to
   */
  public record TopicAccess(Set<String> inputs, Set<String> notWritable) {}

  /** Describes input and output topics. Topics that do not exist are left out. */
  public TopicAccess describeTopics(List<String> inputs, List<String> outputs) {
    return requestTopics(inputs, outputs).get();
  }

  /** Like {@link #describeTopics}, but only the returned supplier waits for the response. */
  public Supplier<TopicAccess> requestTopics(List<String> inputs, List<String> outputs) {
    var options =
        new DescribeTopicsOptions()
            .timeoutMs((int) timeout.toMillis())
            .includeAuthorizedOperations(!outputs.isEmpty());
    var topics = new TreeSet<>(inputs);
    topics.addAll(outputs);
    var described = admin.describeTopics(topics, options).topicNameValues();
    return () -> accessTo(described, inputs, outputs);
  }

  private TopicAccess accessTo(
      Map<String, KafkaFuture<TopicDescription>> described,
      List<String> inputs,
      List<String> outputs) {
    var found = new TreeSet<String>();
    var notWritable = new TreeSet<String>();
    described.forEach(
        (topic, answer) -> {
          try {
            var description = await(answer);
            found.add(topic);
            if (forbidsWriting(description)) {
              notWritable.add(topic);
            }
          } catch (KafkaException failed) {
            if (!KafkaErrorClassifier.isMissingOrForbiddenTopic(failed.getCause())) {
              throw failed;
            }
            if (AuthorizationHints.isTopicAuthorizationFailure(failed.getCause())) {
              notWritable.add(topic);
            }
          }
        });
    found.retainAll(inputs);
    notWritable.retainAll(outputs);
    return new TopicAccess(found, notWritable);
  }

  /** Whether the broker returned the allowed operations and writing is not one of them. */
  private static boolean forbidsWriting(TopicDescription topic) {
    var allowed = topic.authorizedOperations();
    return allowed != null && !allowed.isEmpty() && !allowed.contains(AclOperation.WRITE);
  }

  private void awaitRemoval(Future<Void> call) {
    try {
      await(call);
    } catch (KafkaException failed) {
      if (!KafkaErrorClassifier.isUnknownMemberOrGroup(failed.getCause())
          && !KafkaErrorClassifier.isUnsupported(failed)) {
        throw failed;
      }
    }
  }

  private <T> T await(Future<T> call) {
    try {
      return call.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException failed) {
      throw new KafkaException(FAILURE, failed.getCause());
    } catch (java.util.concurrent.TimeoutException late) {
      throw new KafkaException(FAILURE, late);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new KafkaException(FAILURE, interrupted);
    }
  }
}
