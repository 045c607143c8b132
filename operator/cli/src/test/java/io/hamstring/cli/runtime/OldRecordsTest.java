package io.hamstring.cli.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerSecurity;
import io.hamstring.cli.kubelet.KubeletSettings;
import io.hamstring.cli.traffic.LogFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nightly")
class OldRecordsTest {

  private static final Path RECORDS =
      Path.of(
          "../../worker-image/dns-stages/src/test/resources/dns-inputs-3/records-old-timestamps.jsonl");

  /** By default, a broker first checks the retention 30 seconds after its start. */
  private static final Duration FIRST_CHECK = Duration.ofSeconds(32);

  @TempDir private Path folder;

  @Test
  void theBrokerOfARunKeepsRecordsBeyondTheRetentionOfTheirTopic() throws Exception {
    var pods = KubeletSettings.of(folder.resolve("pods"), List.of("false"));
    try (var cluster =
        LocalCluster.start(folder, pods, BrokerSecurity.NONE, UnaryOperator.identity())) {
      var client = Map.<String, Object>of("bootstrap.servers", cluster.broker().bootstrapServers());
      var bytes = new ByteArraySerializer();
      try (var admin = Admin.create(client);
          var producer = new KafkaProducer<>(client, bytes, bytes);
          var records = LogFile.records(RECORDS, "orders")) {
        var topic = new NewTopic("orders", 1, (short) 1).configs(Map.of("retention.ms", "60000"));
        admin.createTopics(List.of(topic)).all().get();
        for (var record : records.toList()) {
          producer.send(record).get();
        }

        await()
            .during(FIRST_CHECK)
            .atMost(FIRST_CHECK.plusSeconds(5))
            .pollInterval(Duration.ofSeconds(1))
            .untilAsserted(() -> assertThat(firstOffset(admin)).isZero());
      }
    }
  }

  private static long firstOffset(Admin admin) throws Exception {
    var partition = new TopicPartition("orders", 0);
    var offsets = admin.listOffsets(Map.of(partition, OffsetSpec.earliest()));
    return offsets.partitionResult(partition).get().offset();
  }
}
