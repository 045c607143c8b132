package io.hamstring.kafka;

import static io.hamstring.kafka.TwoBrokers.LEAVES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.kafka.factory.KafkaClientFactory;
import io.hamstring.kafka.membership.RestartCounter;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.recovery.client.TransactionAdmin.BrokerKind;
import io.hamstring.recovery.client.TransactionAdmin.LeaderEpoch;
import io.hamstring.stage.Partition;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real brokers behave as the proofs expect with which a worker rules a lost marker out. */
@Tag("nightly")
class MarkerExemptionsTest {
  @TempDir private Path folder;

  @Test
  void eachRestartOfALoneBrokerChangesTheLeaderEpoch() throws IOException {
    try (var kafka = TestKafka.start(BrokerOptions.forTests(folder))) {
      var topic = kafka.createTopic(1);
      var broker = kafka.broker();
      var admin = adminOf(broker.bootstrapServers());
      var epochs = new ArrayList<>(List.of(epoch(admin, topic)));
      assertThat(epoch(admin, topic)).isEqualTo(epochs.get(0));

      kafka.recreateTopic(topic, 1);
      epochs.add(epoch(admin, topic));
      for (var end : List.<Runnable>of(broker::kill, broker::stop)) {
        end.run();
        // Without this file, the fixture does not let the broker's last session expire first.
        Files.delete(broker.dataFolder().resolve("has-answered"));
        broker.start();
        epochs.add(epoch(admin, topic));
      }
      admin.disconnect();

      assertThat(epochs).doesNotHaveDuplicates();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"3.9", "4.0"})
  void olderBrokersAreExemptOnlyWhileAllOfThemSaySo(String release) throws IOException {
    try (var brokers =
        new TwoBrokers(TestKafka.ofRelease(BrokerOptions.forTests(folder), release))) {
      var written = Set.of(new Partition(brokers.createTopicOn("out", LEAVES), 0));
      var admin = adminOf(brokers.servers());
      assertThat(admin.askOneBroker(null)).isEqualTo(BrokerKind.OLDER);
      assertThat(admin.areAllBrokersOlder(written)).isTrue();

      brokers.setLeaders(false);
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> brokers.admin.describeCluster().nodes().get().size() == 1);
      assertThat(admin.areAllBrokersOlder(written)).as("while one is away").isFalse();

      brokers.cluster.node(LEAVES).upgrade();
      brokers.setLeaders(true);
      assertThat(admin.areAllBrokersOlder(written)).as("after its upgrade").isFalse();
      admin.disconnect();
    }
  }

  private static LeaderEpoch epoch(TransactionAdmin admin, String topic) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> admin.leaderEpochs(Set.of(topic), null).get(new Partition(topic, 0)),
            Objects::nonNull);
  }

  private TransactionAdmin adminOf(String servers) throws IOException {
    var producer =
        new KafkaClientFactory(
                TestWorkerSettings.readingFrom(servers, GroupProtocol.CLASSIC, "in").settings(),
                TestWorkerSettings.incarnation("w-0"),
                RestartCounter.openAndIncrement(folder.resolve("state"), Instant.EPOCH),
                new SimpleMeterRegistry())
            .openProducer();
    producer.close(Duration.ZERO);
    return producer.transactionAdmin().orElseThrow();
  }
}
