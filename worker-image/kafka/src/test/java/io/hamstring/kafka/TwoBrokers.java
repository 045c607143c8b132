package io.hamstring.kafka;

import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerCluster;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Two brokers, of which the second has the only replica of some partitions, and can be away. */
public final class TwoBrokers implements AutoCloseable {
  public static final int STAYS = 1;
  public static final int LEAVES = 2;

  public final BrokerCluster cluster;
  public final TestKafka kafka;
  public final Admin admin;
  private final List<String> leavingTopics = new CopyOnWriteArrayList<>();

  /** The broker that stays coordinates all transactions. */
  public TwoBrokers(BrokerOptions options) {
    cluster =
        BrokerCluster.start(
            options
                .with("offsets.topic.num.partitions", "2")
                .with("transaction.state.log.num.partitions", "1"),
            2);
    kafka = TestKafka.connect(cluster.node(STAYS));
    admin = Admin.create(Map.of("bootstrap.servers", servers()));
    var internal =
        List.of(
            new NewTopic("__transaction_state", Map.of(0, List.of(STAYS))),
            new NewTopic("__consumer_offsets", Map.of(0, List.of(STAYS), 1, List.of(LEAVES))));
    KafkaOffsetReader.await(admin.createTopics(internal).all());
  }

  /** The address of the broker that stays, without authentication. */
  public String servers() {
    return cluster.node(STAYS).internalServers();
  }

  /** The hash of a group's name chooses the partition for its offsets. */
  public static String groupOn(String name, int broker) {
    return (name.hashCode() & 1) == broker - 1 ? name : groupOn(name + "a", broker);
  }

  public String createTopicOn(String name, int broker) {
    KafkaOffsetReader.await(
        admin.createTopics(List.of(new NewTopic(name, Map.of(0, List.of(broker))))).all());
    if (broker == LEAVES) {
      leavingTopics.add(name);
    }
    awaitLeader(name);
    return name;
  }

  private void awaitLeader(String topic) {
    var end = Map.of(new TopicPartition(topic, 0), OffsetSpec.latest());
    await()
        .atMost(Duration.ofSeconds(90))
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .ignoreExceptions()
        .until(() -> admin.listOffsets(end).all().get() != null);
  }

  /** Stops or starts the broker that leaves. */
  public void setLeaders(boolean arePresent) {
    if (arePresent) {
      cluster.node(LEAVES).start();
      leavingTopics.forEach(this::awaitLeader);
    } else {
      cluster.node(LEAVES).stop();
    }
  }

  @Override
  public void close() {
    try (cluster;
        kafka) {
      admin.close(Duration.ZERO);
    }
  }
}
