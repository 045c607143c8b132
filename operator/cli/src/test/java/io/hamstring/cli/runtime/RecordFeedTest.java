package io.hamstring.cli.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerRelay;
import io.hamstring.broker.CommittedRecords;
import io.hamstring.cli.runtime.RecordFeed.FeedRate;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RecordFeedTest {

  private static final List<String> VALUES =
      IntStream.range(0, 2_000).mapToObj("%0200d"::formatted).toList();

  @AutoClose private static BrokerProcess broker;

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @BeforeAll
  static void start(@TempDir Path folder) {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder));
  }

  @Test
  void allRecordsArriveInOrderIfANewPartitionRefusesTheFirstBatch() throws Exception {
    createTopic("new", Map.of());
    var isFirst = new AtomicBoolean(true);
    BrokerRelay.Interceptor notYetLeader =
        (request, leader) -> {
          if (ByteBuffer.wrap(request).getShort() != ApiKeys.PRODUCE.id
              || !isFirst.getAndSet(false)) {
            return leader.send(request);
          }
          // Gives the producer time to send further batches, if its settings allow that.
          var refusing = BrokerRelay.slowNetwork(Duration.ofMillis(500));
          return refusing.exchange(request, BrokerRelay.refusing(Errors.NOT_LEADER_OR_FOLLOWER));
        };

    try (var relay = new BrokerRelay(broker.bootstrapServers(), null, notYetLeader, threads)) {
      assertThatAllValuesArrive(relay.bootstrapServers(), "new");
    }
    assertThat(isFirst).isFalse();
  }

  @Test
  void aTopicWhoseLimitIsBelowTheBatchSizeGetsAllRecordsInOrder() throws Exception {
    createTopic("narrow", Map.of("max.message.bytes", "20000"));

    assertThatAllValuesArrive(broker.bootstrapServers(), "narrow");
  }

  private static void createTopic(String name, Map<String, String> config) throws Exception {
    try (var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
      admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(config))).all().get();
    }
  }

  private static void assertThatAllValuesArrive(String servers, String topic) {
    var records =
        VALUES.stream()
            .map(value -> new ProducerRecord<byte[], byte[]>(topic, value.getBytes(UTF_8)));
    try (var feed = new RecordFeed(servers, records, FeedRate.UNBOUNDED, "none")) {
      await().atMost(Duration.ofSeconds(60)).until(feed::isDone);
    }
    assertThat(CommittedRecords.of(broker.bootstrapServers(), topic))
        .map(record -> new String(record.value(), UTF_8))
        .isEqualTo(VALUES);
  }
}
