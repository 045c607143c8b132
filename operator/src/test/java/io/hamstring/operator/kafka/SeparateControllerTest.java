package io.hamstring.operator.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hamstring.broker.BrokerCluster;
import io.hamstring.broker.BrokerOptions;
import io.hamstring.broker.SeparateController;
import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure;
import io.hamstring.operator.spec.TestSpecs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The retention of new topics, where the broker keeps records for one day and up to 1 GB, and the
 * controller has Kafka's defaults of seven days and no size limit.
 */
@Tag("slow")
class SeparateControllerTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final String SPEC =
      """
      kafka: {bootstrapServers: 'kafka:9092', topics: {partitions: 1, replicationFactor: 1}}
      stages:
        - name: in
          type: logserver
          inputs: {topics: [NAME]}
          outputs: {topics: [NAME-out]}
          onPoison: {deadLetterTopic: NAME-dead}
      """;

  private static BrokerCluster cluster;
  private static Admin admin;

  private final List<TopicWarning> warnings = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    var options =
        BrokerOptions.forTests(folder)
            .with(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .with("allow.everyone.if.no.acl.found", "true");
    cluster =
        SeparateController.start(
            options,
            options.with("log.retention.hours", "24").with("log.retention.bytes", "1000000000"));
    admin =
        Admin.create(
            Map.of(
                "bootstrap.servers", cluster.node(SeparateController.BROKER).bootstrapServers()));
    admin.createAcls(List.of(onCluster(AclOperation.ALL, AclPermissionType.ALLOW))).all().get();
  }

  @AfterAll
  static void stop() {
    admin.close();
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "week, true, retention.ms, 604800000, 604800000, RetentionInherited",
    "hour, true, retention.ms, 3600000, 86400000, ''",
    "usual, true, segment.ms, 3600000, 86400000, ''",
    "no-cleanup, true, cleanup.policy, '', -1, RetentionInherited",
    "denied-week, false, retention.ms, 604800000, 604800000, ''",
    "denied-hour, false, retention.ms, 3600000, 604800000, ''",
    "denied-usual, false, segment.ms, 3600000, 86400000, ''"
  })
  void outputKeepsRecordsAsLongAsItsInputAndTheBrokers(
      String input, boolean mayReadBrokers, String key, String value, String kept, String reason)
      throws Exception {
    allowToReadBrokers(mayReadBrokers);

    provision(input, Map.of(key, value));

    assertThat(configOf(input + "-out").get("retention.ms").value()).isEqualTo(kept);
    assertThat(String.join(" ", warnings.stream().map(TopicWarning::reason).toList()))
        .isEqualTo(reason);
  }

  @Test
  void deadLettersDoNotExpire() throws Exception {
    provision("orders", Map.of());

    var config = configOf("orders-dead");
    assertThat(config.get("retention.ms").value()).isEqualTo("-1");
    assertThat(config.get("retention.bytes").value()).isEqualTo("-1");
    assertThat(warnings).isEmpty();
  }

  private void provision(String input, Map<String, String> config) throws Exception {
    admin.createTopics(List.of(new NewTopic(input, 1, (short) 1).configs(config))).all().get();
    configOf(input);
    var topics = TestSpecs.resolve(SPEC.replace("NAME", input)).pipeline().orElseThrow().topics();
    var missing =
        new TopicFailure(TopicFailure.Operation.DESCRIBE, new UnknownTopicOrPartitionException());
    var failures = new HashMap<>(Map.of(input + "-out", missing, input + "-dead", missing));

    new TopicProvisioner(admin, warnings::add, new HashSet<>())
        .provision(topics, Map.of(), failures, 1);

    assertThat(failures).isEmpty();
  }

  /** Waits until the broker knows the topic. */
  private static Config configOf(String topic) {
    return await()
        .atMost(PATIENCE)
        .until(
            () -> TopicConfigs.describe(admin, List.of(topic)).join().succeeded().get(topic),
            Objects::nonNull);
  }

  private static void allowToReadBrokers(boolean isAllowed) throws Exception {
    var denial = onCluster(AclOperation.DESCRIBE_CONFIGS, AclPermissionType.DENY);
    if (isAllowed) {
      admin.deleteAcls(List.of(denial.toFilter())).all().get();
    } else {
      admin.createAcls(List.of(denial)).all().get();
    }
    var broker =
        new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(SeparateController.BROKER));
    await()
        .atMost(PATIENCE)
        .until(
            () ->
                PartialResults.await(admin.describeConfigs(List.of(broker)).all()).isPresent()
                    == isAllowed);
  }

  private static AclBinding onCluster(AclOperation operation, AclPermissionType permission) {
    return new AclBinding(
        new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL),
        new AccessControlEntry("User:*", "*", operation, permission));
  }
}
