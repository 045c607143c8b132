package io.hamstring.operator.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure;
import io.hamstring.operator.kafka.TopicProvisioner.TopicFailure.Operation;
import io.hamstring.operator.spec.RequiredTopic;
import io.hamstring.operator.spec.TestSpecs;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.CreateTopicsResult.TopicMetadataAndConfig;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings of a new topic {@code out}, whose input {@code in} keeps its records forever. */
class TopicDefaultsTest {

  private static final String IN_SYNC = "min.insync.replicas";
  private static final String RETENTION = "retention.ms";

  private final List<TopicWarning> warnings = new ArrayList<>();
  private int brokers = 3;
  private int inputReplicas = 1;
  private List<String> inSyncOfBrokers = List.of("1");
  private String inSyncOfController = "1";
  private Map<String, String> retentionOfBrokers = Map.of("log.retention.hours", "168");
  private String retentionOfInput = "-1";
  private Exception brokerFailure;
  private Set<String> forbidden = Set.of();
  private NewTopic created;
  private final Map<String, Map<String, String>> configs = new HashMap<>();

  @ParameterizedTest
  @CsvSource({"3, 3, 1, 2", "5, 5, 1, 2", "3, 3, 2,", "5, 5, 3,", "3, 2, 1,", "2, 3, 1,"})
  void threeReplicasRequireTwoInSyncUnlessTheBrokersDo(
      int registered, int stated, String ofBrokers, String expected) {
    brokers = registered;
    inSyncOfBrokers = List.of(ofBrokers);

    provision(stated, Map.of());

    assertThat(created.configs().get(IN_SYNC)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"1, 2, 2", "2 1 2, 2, 2", "3, 1,"})
  void inSyncReplicasOfEachBrokerCountAndNotThoseOfTheController(
      String ofBrokers, String ofController, String expected) {
    inSyncOfBrokers = List.of(ofBrokers.split(" "));
    inSyncOfController = ofController;

    provision(3, Map.of());

    assertThat(created.configs().get(IN_SYNC)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"1, 2", "2, 2", "3, 3"})
  void withoutTheBrokersConfigurationSettingsAreExplicit(String ofController, String expected) {
    inSyncOfController = ofController;
    retentionOfInput = "604800000";

    for (var failure : List.of(new ClusterAuthorizationException("no"), new TimeoutException())) {
      brokerFailure = failure;
      provision(3, Map.of());

      assertThat(created.configs()).isEqualTo(Map.of(IN_SYNC, expected, RETENTION, "604800000"));
    }
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "log.retention.minutes, 59, 3600000",
    "log.retention.minutes, 60,",
    "log.retention.ms, 1000, 3600000",
    "log.retention.ms, -1,",
    "log.retention.minutes, -1,"
  })
  void finestUnitOfTheBrokersRetentionCounts(String name, String value, String expected) {
    retentionOfBrokers = Map.of("log.retention.hours", "168", name, value);
    retentionOfInput = "3600000";

    provision(1, Map.of());

    assertThat(created.configs().get(RETENTION)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                     | {retention.bytes=-1, retention.ms=-1} | {retention.ms=-1}
          {retention.ms: '9'}    | {retention.ms=9}                      | {retention.ms=9}
          {retention.bytes: '9'} | {retention.bytes=9, retention.ms=-1}  | {retention.bytes=9, retention.ms=-1}
          """)
  void deadLettersAndTheirResultsAreKeptUnlessTheSpecSetsALimit(
      String config, String ofDeadLetters, String ofResults) {
    provisionWithDeadLetters(config);

    assertThat(new TreeMap<>(configs.get("dead"))).hasToString(ofDeadLetters);
    assertThat(new TreeMap<>(configs.get("repaired"))).hasToString(ofResults);
  }

  @ParameterizedTest
  @CsvSource({"retention.ms, retention.bytes", "retention.bytes, retention.ms"})
  void deadLetterTopicIsCreatedWithAWarningIfKafkaRequiresALimit(String refused, String kept) {
    forbidden = Set.of(refused);

    provisionWithDeadLetters("{}");

    assertThat(configs.get("dead")).containsOnlyKeys(kept);
    assertThat(warnings)
        .filteredOn(warning -> warning.topic().name().equals("dead"))
        .singleElement()
        .satisfies(warning -> assertThat(warning.text()).contains(refused + "=-1"));
  }

  private void provisionWithDeadLetters(String config) {
    retentionOfInput = "1000";
    var spec =
        """
        kafka: {bootstrapServers: 'kafka:9092', topics: {replicationFactor: 1, config: %s}}
        stages:
          - name: first
            type: logserver
            inputs: {topics: [in]}
            outputs: {topics: [out]}
            onPoison: {deadLetterTopic: dead}
          - {name: repair, type: logserver, inputs: {topics: [dead]}, outputs: {topics: [repaired]}}
        """
            .formatted(config);
    var missing = new TopicFailure(Operation.DESCRIBE, new UnknownTopicOrPartitionException());
    new TopicProvisioner(admin(), warnings::add, new HashSet<>())
        .provision(
            TestSpecs.resolve(spec).pipeline().orElseThrow().topics(),
            Map.of(),
            new HashMap<>(Map.of("dead", missing, "repaired", missing)),
            brokers);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {timestamp: /at} | {}                  | -1 | RetentionUnlimited
          {timestamp: /at} | {retention.ms: '9'} | 9  | ''
          {key: /id}       | {}                  |    | ''
          """)
  void eventsWithTheTimestampOfAFieldAreKeptUnlessTheSpecSetsALimit(
      String stageConfig, String topicConfig, String retention, String reasons) {
    retentionOfInput = "1000";
    var spec =
        """
        kafka: {bootstrapServers: 'kafka:9092', topics: {replicationFactor: 1, config: %s}}
        stages:
          - {name: a, type: repartition, inputs: {topics: [in]}, outputs: {topics: [out]}, config: %s}
        """
            .formatted(topicConfig, stageConfig);
    var missing = new TopicFailure(Operation.DESCRIBE, new UnknownTopicOrPartitionException());

    new TopicProvisioner(admin(), warnings::add, new HashSet<>())
        .provision(
            TestSpecs.resolve(spec).pipeline().orElseThrow().topics(),
            Map.of(),
            new HashMap<>(Map.of("out", missing)),
            brokers);

    assertThat(configs.get("out").get(RETENTION)).isEqualTo(retention);
    assertThat(String.join(" ", warnings.stream().map(TopicWarning::reason).toList()))
        .isEqualTo(reasons);
  }

  @Test
  void specTakesPrecedence() {
    inputReplicas = 3;

    provision(1, Map.of());
    assertThat(created.replicationFactor()).isEqualTo((short) 1);

    provision(3, Map.of(IN_SYNC, "1"));
    assertThat(created.configs()).containsEntry(IN_SYNC, "1");
  }

  @ParameterizedTest
  @CsvSource({
    "min.insync.replicas, retention.ms, RetentionInherited MinInSyncReplicasRefused",
    "retention.ms, min.insync.replicas, RetentionNotInherited",
    "retention.ms min.insync.replicas, '', RetentionNotInherited MinInSyncReplicasRefused"
  })
  void onlyTheRefusedDefaultIsLeftOut(String refused, String kept, String reasons) {
    forbidden = Set.of(refused.split(" "));

    assertThat(provision(3, Map.of())).isNull();

    assertThat(String.join(" ", created.configs().keySet())).isEqualTo(kept);
    assertThat(warnings).extracting(TopicWarning::reason).containsExactly(reasons.split(" "));
  }

  @Test
  void refusedSettingOfTheSpecIsAFailure() {
    forbidden = Set.of(IN_SYNC);

    assertThat(provision(3, Map.of(IN_SYNC, "2")).operation()).isEqualTo(Operation.CREATE);
    assertThat(created).isNull();
  }

  @Test
  void topicWaitsForAsManyBrokersAsItsInputHasReplicas() {
    inputReplicas = 3;
    brokers = 2;
    assertThat(provision(5, Map.of()).operation()).isEqualTo(Operation.CREATE);
    assertThat(created).isNull();

    brokers = 3;
    assertThat(provision(5, Map.of())).isNull();
    assertThat(created.replicationFactor()).isEqualTo((short) 3);
  }

  /** Returns the remaining failure, or null. */
  private TopicFailure provision(int replicas, Map<String, String> config) {
    var inputs = List.of("in");
    var topic =
        new RequiredTopic(
            "out",
            1,
            (short) replicas,
            config,
            RequiredTopic.Growth.ALLOWED,
            inputs,
            inputs,
            /* holdsDeadLetters= */ false,
            false);
    var nodes = IntStream.range(0, inputReplicas).mapToObj(id -> new Node(id, "", 0)).toList();
    var input =
        new TopicDescription(
            "in", false, List.of(new TopicPartitionInfo(0, nodes.get(0), nodes, nodes)));
    var failures = new HashMap<String, TopicFailure>();
    failures.put(
        "out", new TopicFailure(Operation.DESCRIBE, new UnknownTopicOrPartitionException()));
    new TopicProvisioner(admin(), warnings::add, new HashSet<>())
        .provision(List.of(topic), Map.of("in", input), failures, brokers);
    return failures.get("out");
  }

  private Admin admin() {
    return (Admin)
        Proxy.newProxyInstance(
            Admin.class.getClassLoader(),
            new Class<?>[] {Admin.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "describeCluster" -> TestClusterResults.withBrokers(inSyncOfBrokers.size());
                  case "describeConfigs" -> describe((Collection<?>) arguments[0]);
                  default -> create((Collection<?>) arguments[0], arguments.length > 1);
                });
  }

  private DescribeConfigsResult describe(Collection<?> resources) {
    return new DescribeConfigsResult(
        resources.stream()
            .map(ConfigResource.class::cast)
            .collect(Collectors.toMap(resource -> resource, this::describe))) {};
  }

  private KafkaFuture<Config> describe(ConfigResource resource) {
    var result = new KafkaFutureImpl<Config>();
    if (resource.name().equals("in")) {
      result.complete(config(Map.of(RETENTION, retentionOfInput)));
    } else if (resource.type() == ConfigResource.Type.TOPIC) {
      result.completeExceptionally(new UnknownTopicOrPartitionException());
    } else if (brokerFailure != null) {
      result.completeExceptionally(brokerFailure);
    } else {
      var values = new HashMap<>(retentionOfBrokers);
      values.put(IN_SYNC, inSyncOfBrokers.get(Integer.parseInt(resource.name())));
      result.complete(config(values));
    }
    return result;
  }

  private static Config config(Map<String, String> values) {
    return new Config(
        values.keySet().stream().map(name -> new ConfigEntry(name, values.get(name))).toList());
  }

  private CreateTopicsResult create(Collection<?> topics, boolean isDryRun) {
    return new CreateTopicsResult(
        topics.stream()
            .map(NewTopic.class::cast)
            .collect(Collectors.toMap(NewTopic::name, topic -> create(topic, isDryRun)))) {};
  }

  private KafkaFuture<TopicMetadataAndConfig> create(NewTopic topic, boolean isDryRun) {
    var result = new KafkaFutureImpl<TopicMetadataAndConfig>();
    if (isDryRun) {
      var defaults = config(Map.of(IN_SYNC, inSyncOfController));
      result.complete(new TopicMetadataAndConfig(Uuid.ZERO_UUID, 1, 1, defaults));
    } else if (topic.replicationFactor() > brokers) {
      result.completeExceptionally(new InvalidReplicationFactorException("too few brokers"));
    } else if (topic.configs().keySet().stream().anyMatch(forbidden::contains)) {
      result.completeExceptionally(new PolicyViolationException("forbidden setting"));
    } else {
      created = topic;
      configs.put(topic.name(), topic.configs());
      result.complete(null);
    }
    return result;
  }
}
