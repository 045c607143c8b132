package io.hamstring.kafka;

import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerCluster;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.CommittedRecords;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;

/** Three brokers, of which the last can be away while changelogs are compacted, and then lead. */
final class LedgerBrokers implements AutoCloseable {

  static final int PARTITIONS = 4;

  /** How much faster the time passes for tombstones. */
  static final int SPEED = 300;

  private static final int AWAY = 3;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final BrokerCluster cluster;
  private final Admin admin;

  LedgerBrokers(Path folder) {
    cluster =
        BrokerCluster.start(
            BrokerOptions.forTests(folder)
                .with("log.cleaner.backoff.ms", "500")
                .with("auto.leader.rebalance.enable", "false"),
            3);
    admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
  }

  String servers() {
    return cluster.bootstrapServers();
  }

  /** The committed records of a topic. It works while a broker is away. */
  List<ConsumerRecord<byte[], byte[]>> records(String topic) {
    return CommittedRecords.of(cluster.node(1).bootstrapServers(), topic);
  }

  void createTopics(String... names) throws ExecutionException, InterruptedException {
    for (var name : names) {
      admin.createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 3))).all().get();
    }
  }

  /** Compacts a topic every second, and divides the retention that its creator gave tombstones. */
  void speedUpCompaction(String name) throws ExecutionException, InterruptedException {
    var topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
    var settings = admin.describeConfigs(List.of(topic)).all().get().get(topic);
    long retention = Long.parseLong(settings.get("delete.retention.ms").value());
    Collection<AlterConfigOp> changes =
        List.of(
            set("delete.retention.ms", retention / SPEED),
            set("segment.ms", 1_000),
            set("min.cleanable.dirty.ratio", 0));
    admin.incrementalAlterConfigs(Map.of(topic, changes)).all().get();
  }

  private static AlterConfigOp set(String name, long value) {
    return new AlterConfigOp(new ConfigEntry(name, Long.toString(value)), AlterConfigOp.OpType.SET);
  }

  void awaitTwoMembersIn(List<String> groups) {
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                admin.describeConsumerGroups(groups).all().get().values().stream()
                    .allMatch(group -> group.members().size() == 2));
  }

  void stopOne() {
    cluster.node(AWAY).stop();
  }

  /** Starts the broker that was away, and makes it the leader of all partitions of a topic. */
  void bringBackAsLeaderOf(String topic) throws ExecutionException, InterruptedException {
    cluster.node(AWAY).start();
    await()
        .atMost(TIMEOUT)
        .until(() -> partitionsOf(topic).stream().allMatch(each -> each.isr().size() == 3));
    for (int number = 0; number < PARTITIONS; number++) {
      var partition = new TopicPartition(topic, number);
      var replicas = Optional.of(new NewPartitionReassignment(List.of(AWAY, 1, 2)));
      admin.alterPartitionReassignments(Map.of(partition, replicas)).all().get();
      // The answer is a failure for a partition that has this leader already.
      admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).partitions().get();
    }
    await()
        .atMost(TIMEOUT)
        .until(() -> partitionsOf(topic).stream().allMatch(each -> each.leader().id() == AWAY));
  }

  private List<TopicPartitionInfo> partitionsOf(String topic)
      throws ExecutionException, InterruptedException {
    return admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
  }

  @Override
  public void close() {
    try (cluster) {
      admin.close(Duration.ZERO);
    }
  }
}
