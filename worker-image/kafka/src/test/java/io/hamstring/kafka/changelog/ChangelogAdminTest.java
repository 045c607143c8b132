package io.hamstring.kafka.changelog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.contract.names.ChangelogSettings;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the library creates a changelog on brokers that refuse settings. */
class ChangelogAdminTest {

  private static final String CHANGELOG = "g-changelog-in";
  private static final String MIN_IN_SYNC = "min.insync.replicas";

  private final List<Map<String, String>> requests = new ArrayList<>();
  private final List<Short> replicationFactors = new ArrayList<>();
  private List<Node> inputReplicas = List.of(broker(1), broker(2), broker(3));
  private Exception inputConfigFailure;
  private boolean acceptsReplicationFactor = true;

  @Test
  void changelogIsReplicatedLikeItsInput() {
    provide(settings -> null);

    assertThat(replicationFactors).containsExactly((short) 3);
    assertThat(requests.get(0)).containsEntry(MIN_IN_SYNC, "3");
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 1", "3, 2"})
  void unreadableInputConfigurationAllowsOneBrokerToFail(int replicas, String minInSync) {
    inputReplicas = inputReplicas.subList(0, replicas);
    inputConfigFailure = new TopicAuthorizationException("denied");

    provide(settings -> null);

    assertThat(requests.get(0)).containsEntry(MIN_IN_SYNC, minInSync);
  }

  @Test
  void timeoutIsNoReasonToGuessTheInputConfiguration() {
    inputConfigFailure = new TimeoutException("no answer");

    assertThatThrownBy(() -> provide(settings -> null)).hasMessageEndingWith("no answer");
    assertThat(requests).isEmpty();
  }

  @Test
  void providerWithFixedInSyncReplicasGetsAllOtherSettings() {
    provide(
        settings -> settings.containsKey(MIN_IN_SYNC) ? new PolicyViolationException("") : null);

    assertThat(requests).last().isEqualTo(ChangelogSettings.PREFERRED.values());
    assertThat(replicationFactors).containsOnly((short) 3);
  }

  @Test
  void providerWithFixedReplicationGetsAllOtherSettings() {
    acceptsReplicationFactor = false;

    provide(settings -> null);

    assertThat(requests).last().isEqualTo(ChangelogSettings.PREFERRED.values());
    assertThat(replicationFactors).last().isEqualTo((short) -1);
  }

  @Test
  void missingBrokerIsNoReasonForFewerReplicas() {
    inputReplicas = List.of(broker(1), broker(2), new Node(3, "", -1));
    acceptsReplicationFactor = false;

    assertThatThrownBy(() -> provide(settings -> null)).hasMessageEndingWith("not this factor");
    assertThat(replicationFactors).containsOnly((short) 3);
  }

  @Test
  void providerWithLargeSegmentsGetsAllOtherSettings() {
    provide(
        settings ->
            Long.parseLong(settings.get("segment.bytes")) < 50 << 20
                ? new PolicyViolationException("segment.bytes is too small")
                : null);

    assertThat(requests).hasSize(2);
    assertThat(requests.get(1))
        .containsEntry("cleanup.policy", "compact")
        .containsEntry(MIN_IN_SYNC, "3")
        .containsEntry("segment.ms", "600000")
        .containsEntry("delete.retention.ms", "86400000");
  }

  @Test
  void refusalOfEverySettingIsNamed() {
    assertThatThrownBy(() -> provide(settings -> new PolicyViolationException("no compaction")))
        .hasMessageEndingWith("creating it failed: no compaction");
    assertThat(requests.get(requests.size() - 1)).isEqualTo(Map.of("cleanup.policy", "compact"));
  }

  @Test
  void timeoutIsNoReasonToGiveUpASetting() {
    assertThatThrownBy(() -> provide(settings -> new TimeoutException("no answer")))
        .hasMessageEndingWith("no answer");
    assertThat(requests).hasSize(1);
  }

  private void provide(Function<Map<String, String>, Exception> policy) {
    var admin =
        (Admin)
            Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) -> {
                  var topic = ((Collection<?>) arguments[0]).iterator().next();
                  if (topic instanceof ConfigResource input) {
                    return describeConfig(input);
                  }
                  return topic instanceof NewTopic wanted
                      ? create(wanted, policy.apply(wanted.configs()))
                      : describe((String) topic);
                });
    var stage = new WorkerSettingsBuilder().name("g").group("g").buildStage();
    new ChangelogAdmin(admin, new ChangelogAdmin.Timeouts(), stage, Map.of(), "user")
        .provide(CHANGELOG);
  }

  private CreateTopicsResult create(NewTopic topic, Exception refusal) {
    requests.add(topic.configs());
    replicationFactors.add(topic.replicationFactor());
    var failure =
        acceptsReplicationFactor || topic.replicationFactor() < 0
            ? refusal
            : new InvalidReplicationFactorException("not this factor");
    return new CreateTopicsResult(Map.of(CHANGELOG, answer(null, failure))) {};
  }

  private DescribeConfigsResult describeConfig(ConfigResource input) {
    var config = new Config(List.of(new ConfigEntry(MIN_IN_SYNC, "3")));
    return new DescribeConfigsResult(Map.of(input, answer(config, inputConfigFailure))) {};
  }

  private static Node broker(int id) {
    return new Node(id, "localhost", id);
  }

  private DescribeTopicsResult describe(String topic) {
    var partitions = List.of(new TopicPartitionInfo(0, null, inputReplicas, List.of()));
    var missing = topic.equals(CHANGELOG) ? new UnknownTopicOrPartitionException() : null;
    var described = answer(new TopicDescription(topic, false, partitions), missing);
    return new DescribeTopicsResult(null, Map.of(topic, described)) {};
  }

  private static <T> KafkaFuture<T> answer(T value, Exception failure) {
    var answer = new KafkaFutureImpl<T>();
    if (failure == null) {
      answer.complete(value);
    } else {
      answer.completeExceptionally(failure);
    }
    return answer;
  }
}
