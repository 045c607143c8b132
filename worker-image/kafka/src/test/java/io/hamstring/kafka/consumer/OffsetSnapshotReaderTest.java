package io.hamstring.kafka.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerRelay;
import io.hamstring.kafka.SharedKafkaExtension;
import io.hamstring.kafka.TestKafka;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.ReadLimits;
import io.hamstring.stage.Partition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A reader that already knows its topic, with a relay that records its requests. */
@ExtendWith(SharedKafkaExtension.class)
@Tag("slow")
class OffsetSnapshotReaderTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<ApiKeys> requests = new CopyOnWriteArrayList<>();
  private TestKafka kafka;
  private Partition partition;
  private BrokerRelay relay;
  private KafkaOffsetReader client;
  private OffsetSnapshotReader reader;
  private OffsetSnapshot first;

  @BeforeEach
  void readOnce(TestKafka shared) throws IOException {
    kafka = shared;
    partition = new Partition(kafka.createTopic(1), 0);
    var group = "group-of-" + partition.topic();
    kafka.write(partition.topic(), 0, "a", "b");
    kafka.setCommittedOffset(group, partition.topic(), 0, 1);
    BrokerRelay.Interceptor recorder =
        (request, broker) -> {
          requests.add(ApiKeys.forId(ByteBuffer.wrap(request).getShort()));
          return broker.send(request);
        };
    relay = new BrokerRelay(kafka.broker().bootstrapServers(), null, recorder, threads);
    var servers = Map.<String, Object>of("bootstrap.servers", relay.bootstrapServers());
    client = new KafkaOffsetReader(Admin.create(servers), group, List.of(partition.topic()));
    reader = new OffsetSnapshotReader(client, Admin.create(servers));
    first = read();
    requests.clear();
  }

  @AfterEach
  void close() throws IOException {
    client.close();
    reader.close();
    relay.close();
    threads.shutdownNow();
  }

  @Test
  void knownTopicIsDescribedWithOneRequest() {
    assertThat(read()).isEqualTo(first);

    assertThat(requests)
        .contains(ApiKeys.METADATA)
        .doesNotContain(ApiKeys.DESCRIBE_CLUSTER, ApiKeys.DESCRIBE_TOPIC_PARTITIONS);
  }

  @Test
  void eachReadHasTheCurrentRange() {
    kafka.write(partition.topic(), 0, "c");

    assertThat(read().ranges()).containsEntry(partition, new OffsetSnapshot.Range(0, 3));
  }

  @Test
  void recreatedTopicHasItsNewIdAndRange() {
    kafka.recreateTopic(partition.topic(), 1);

    var next = await().atMost(TIMEOUT).until(this::read, one -> one.isComplete(partition));

    assertThat(next.topic(partition.topic()).id())
        .isNotEmpty()
        .isNotEqualTo(first.topic(partition.topic()).id());
    assertThat(next.clusterId()).isEqualTo(first.clusterId());
    assertThat(next.ranges()).containsEntry(partition, new OffsetSnapshot.Range(0, 0));
  }

  private OffsetSnapshot read() {
    return reader.read(Set.of(partition), new ReadLimits(TIMEOUT, TIMEOUT, TIMEOUT));
  }
}
