package io.hamstring.operator.polling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerCluster;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.PipelinePollConfig;
import io.hamstring.operator.kafka.PipelinePollConfig.StagePollConfig;
import io.hamstring.operator.kafka.SortedTopics;
import io.hamstring.operator.runtime.NameIndex;
import io.hamstring.operator.spec.RequiredTopics;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TopicClaims.Claim;
import io.hamstring.operator.telemetry.TopicProblem;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Topics that are created while one of three brokers is down. */
@Tag("nightly")
class ReplicationFactorTest {

  private final TelemetryStore store = new TelemetryStore();

  private TelemetryPoller newPoller() {
    return new TelemetryPoller(
        store,
        new NameIndex(),
        (asking, topicName, clusterId) -> Claim.NONE,
        stage -> List.of(),
        pipelines -> {},
        Clock.systemUTC(),
        Duration.ofSeconds(1));
  }

  @Test
  void outputsAreAsDurableAsTheirInput(@TempDir Path folder) throws Exception {
    var options = BrokerOptions.forTests(folder).with("min.insync.replicas", "1");
    try (var brokers = BrokerCluster.start(options, 3);
        var admin = Admin.create(Map.of("bootstrap.servers", brokers.bootstrapServers()));
        var poller = newPoller()) {
      var patiently = await().atMost(Duration.ofMinutes(1)).ignoreExceptions();
      patiently.until(() -> admin.describeCluster().nodes().get().size() == 3);
      var input = new NewTopic("in", 1, (short) 3).configs(Map.of("retention.ms", "7776000000"));
      admin.createTopics(List.of(input)).all().get();
      // Kafka counts a stopped broker for new topics until it is unregistered.
      brokers.node(3).stop();
      admin.unregisterBroker(3).all().get();
      var pipeline =
          TestSpecs.resolve(
                  """
                  kafka: {bootstrapServers: '%s', topics: {partitions: 1}}
                  stages:
                    - {name: a, type: custom, processor: {className: a.B}, inputs: {topics: [in]}, outputs: {topics: [out]}}
                  """
                      .formatted(brokers.bootstrapServers()))
              .pipeline()
              .orElseThrow();
      var config = PipelinePollConfig.of(pipeline, true, Duration.ofMinutes(10));

      poller.watch(config);
      patiently.until(
          () ->
              store
                      .of(config.key().stage("a"))
                      .orElseThrow()
                      .latest()
                      .topicProblems()
                      .get("out")
                      .kind()
                  == TopicProblem.Kind.NOT_CREATED);
      brokers.node(3).start();

      var output = new ConfigResource(ConfigResource.Type.TOPIC, "out");
      patiently.untilAsserted(
          () -> {
            var topic = admin.describeTopics(List.of("out")).allTopicNames().get().get("out");
            var settings = admin.describeConfigs(List.of(output)).all().get().get(output);
            assertThat(topic.partitions().get(0).replicas()).hasSize(3);
            assertThat(settings.get("min.insync.replicas").value()).isEqualTo("2");
            assertThat(settings.get("retention.ms").value()).isEqualTo("7776000000");
          });
    }
  }

  @Test
  void topicsGetAsManyOfTheStatedReplicasAsKafkaAccepts(@TempDir Path folder) {
    try (var brokers = BrokerCluster.start(BrokerOptions.forTests(folder), 3);
        var admin = Admin.create(Map.of("bootstrap.servers", brokers.bootstrapServers()));
        var poller = newPoller()) {
      var patiently = await().atMost(Duration.ofMinutes(2)).ignoreExceptions();
      patiently.until(() -> admin.describeCluster().nodes().get().size() == 3);
      brokers.nodes().get(2).stop();
      patiently.until(() -> admin.describeCluster().nodes().get().size() == 2);

      var stage = new PipelineKey("security", "dns").stage("detector");
      var names = List.of("three", "five");
      poller.watch(
          new PipelinePollConfig(
              stage.pipeline(),
              new KafkaCluster(brokers.bootstrapServers(), "", Map.of()),
              GroupProtocol.CLASSIC,
              Duration.ZERO,
              List.of(
                  RequiredTopics.of("three", 1, (short) 3, Map.of()),
                  RequiredTopics.of("five", 1, (short) 5, Map.of())),
              List.of(
                  new StagePollConfig(
                      stage,
                      "g",
                      OffsetReset.EARLIEST,
                      names,
                      List.of(),
                      Duration.ofMinutes(10),
                      false,
                      Set.of())),
              Set.of(),
              SortedTopics.NONE));

      var topics =
          patiently.until(
              () -> admin.describeTopics(names).allTopicNames().get(), found -> found.size() == 2);
      assertThat(topics.values())
          .allSatisfy(topic -> assertThat(topic.partitions().get(0).replicas()).hasSize(3));
    }
  }
}
