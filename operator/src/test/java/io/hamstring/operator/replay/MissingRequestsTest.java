package io.hamstring.operator.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.BrokerProcess;
import io.hamstring.broker.BrokerRelay;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.TopicProvisioner;
import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure;
import io.hamstring.operator.kafka.TopicWarning;
import io.hamstring.operator.replay.runtime.KafkaStageGroup;
import io.hamstring.operator.spec.RequiredTopic;
import io.hamstring.operator.spec.RequiredTopics;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.telemetry.Partition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real broker, behind a relay that does not offer one kind of request. */
@Tag("slow")
class MissingRequestsTest {

  @AutoClose private static BrokerProcess broker;
  @AutoClose private static Admin direct;
  @AutoClose private BrokerRelay relay;

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private final List<TopicWarning> warnings = new ArrayList<>();

  @BeforeAll
  static void startBroker(@TempDir Path folder) throws Exception {
    broker = BrokerProcess.start(BrokerOptions.forTests(folder));
    direct = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    direct.createTopics(List.of(new NewTopic("in", 1, (short) 1))).all().get();
    // The first request for a group starts its coordinator.
    direct.listConsumerGroupOffsets("any").all().get();
  }

  @Test
  void withoutDescribeConfigsATopicIsCreatedWithAWarning() throws IOException {
    assertThat(provision("between", without(ApiKeys.DESCRIBE_CONFIGS))).isNull();

    await().until(() -> direct.listTopics().names().get().contains("between"));
    assertThat(warnings).extracting(TopicWarning::reason).containsExactly("RetentionNotInherited");
    assertThat(warnings.get(0).text()).contains("the brokers do not support DescribeConfigs");
  }

  @Test
  void withoutCreateTopicsTheFailureIsReported() throws IOException {
    var failure = provision("never", without(ApiKeys.CREATE_TOPICS));

    assertThat(failure.operation()).isEqualTo(TopicFailure.Operation.CREATE);
    assertThat(failure.cause()).hasMessageContaining("CREATE_TOPICS");
  }

  @Test
  void withoutListTransactionsAReplayMovesTheOffsets() throws IOException {
    var pipeline = TestSpecs.with("/suspend", "false").pipeline().orElseThrow();
    var cluster = without(ApiKeys.LIST_TRANSACTIONS);
    var offsets = Map.of(new Partition("in", 0), new StageGroup.Offset(7, "moved"));
    try (var group =
        new KafkaStageGroup(cluster, pipeline, pipeline.stages().get(0), pod -> true)) {
      group.fenceWorkers();
      group.commit(offsets);

      assertThat(group.stableOffsets()).isEqualTo(offsets);
    }
  }

  private TopicFailure provision(String name, KafkaCluster cluster) {
    var topic =
        RequiredTopics.of(
            name, 1, (short) 1, Map.of(), RequiredTopic.Growth.ALLOWED, List.of("in"));
    var missing =
        new TopicFailure(TopicFailure.Operation.DESCRIBE, new UnknownTopicOrPartitionException());
    var failures = new HashMap<>(Map.of(name, missing));
    try (var admin = cluster.createClient("test")) {
      new TopicProvisioner(admin, warnings::add, new HashSet<>())
          .provision(List.of(topic), Map.of(), failures, 1);
    }
    return failures.get(name);
  }

  private KafkaCluster without(ApiKeys missing) throws IOException {
    BrokerRelay.Interceptor hiding =
        (request, next) ->
            hide(missing, RequestHeader.parse(ByteBuffer.wrap(request)), next.send(request));
    relay = new BrokerRelay(broker.bootstrapServers(), null, hiding, threads);
    return new KafkaCluster(relay.bootstrapServers(), "", Map.of());
  }

  private static byte[] hide(ApiKeys missing, RequestHeader request, byte[] response) {
    var content = AbstractResponse.parseResponse(ByteBuffer.wrap(response), request).data();
    if (!(content instanceof ApiVersionsResponseData offer)) {
      return response;
    }
    offer.apiKeys().removeIf(api -> api.apiKey() == missing.id);
    var header = request.toResponseHeader();
    return RequestUtils.serialize(
            header.data(), header.headerVersion(), offer, request.apiVersion())
        .array();
  }
}
