package io.hamstring.kafka.changelog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerCluster;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three brokers with Kafka's defaults, which give a new topic one replica. */
@Tag("nightly")
class ChangelogReplicationTest {

  private static final String CHANGELOG = "g-changelog-in";
  private static final String MIN_IN_SYNC = "min.insync.replicas";

  @TempDir Path folder;

  @Test
  void aNewChangelogIsReplicatedLikeItsInput() throws Exception {
    try (var cluster = BrokerCluster.start(BrokerOptions.forTests(folder), 3, 1);
        var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
      var input = new NewTopic("in", 2, (short) 3).configs(Map.of(MIN_IN_SYNC, "3"));
      admin.createTopics(List.of(input)).all().get();
      var stage = new WorkerSettingsBuilder().name("g").group("g").buildStage();
      var changelogs =
          new ChangelogAdmin(admin, new ChangelogAdmin.Timeouts(), stage, Map.of(), "user");
      // The brokers learn of a new topic one after another.
      var patiently = await().atMost(Duration.ofSeconds(30)).ignoreExceptions();

      patiently.untilAsserted(() -> changelogs.provide(CHANGELOG));

      var resource = new ConfigResource(ConfigResource.Type.TOPIC, CHANGELOG);
      var topic =
          patiently.until(
              () -> admin.describeTopics(List.of(CHANGELOG)).allTopicNames().get().get(CHANGELOG),
              found -> true);
      var config =
          patiently.until(
              () -> admin.describeConfigs(List.of(resource)).all().get().get(resource),
              found -> true);
      assertThat(topic.partitions()).map(one -> one.replicas().size()).containsExactly(3, 3);
      assertThat(config.get(MIN_IN_SYNC).value()).isEqualTo("3");
    }
  }
}
