package io.hamstring.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.awaitility.core.ConditionFactory;

/** The routine operations of a Kafka administrator. Each method returns when Kafka has settled. */
record BrokerMaintenance(BrokerCluster brokers, Admin admin) {

  private static final ConditionFactory EVENTUALLY =
      await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofSeconds(1)).ignoreExceptions();

  void rollingRestart() {
    for (var node : brokers.nodes()) {
      node.stop();
      node.start();
      awaitInSync();
    }
  }

  /** Moves every partition, including internal ones, and makes its first replica the leader. */
  void reassign(Function<TopicPartition, List<Integer>> replicas)
      throws ExecutionException, InterruptedException {
    var plan = new HashMap<TopicPartition, Optional<NewPartitionReassignment>>();
    for (var partition : partitions().keySet()) {
      plan.put(partition, Optional.of(new NewPartitionReassignment(replicas.apply(partition))));
    }
    admin.alterPartitionReassignments(plan).all().get();
    EVENTUALLY.untilAsserted(
        () -> {
          admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
          assertThat(partitions())
              .allSatisfy(
                  (partition, info) -> {
                    assertThat(info.replicas())
                        .extracting(Node::id)
                        .isEqualTo(replicas.apply(partition));
                    assertThat(info.leader()).isEqualTo(info.replicas().get(0));
                  });
        });
    awaitInSync();
  }

  void awaitInSync() {
    EVENTUALLY.untilAsserted(
        () ->
            assertThat(partitions().values())
                .allMatch(info -> info.isr().size() == info.replicas().size()));
  }

  int activeController() throws ExecutionException, InterruptedException {
    return admin.describeMetadataQuorum().quorumInfo().get().leaderId();
  }

  private Map<TopicPartition, TopicPartitionInfo> partitions()
      throws ExecutionException, InterruptedException {
    var names = admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get();
    var partitions = new HashMap<TopicPartition, TopicPartitionInfo>();
    for (var topic : admin.describeTopics(names).allTopicNames().get().values()) {
      topic
          .partitions()
          .forEach(
              info -> partitions.put(new TopicPartition(topic.name(), info.partition()), info));
    }
    return partitions;
  }
}
