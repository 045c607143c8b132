package io.hamstring.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hamstring.contract.settings.WorkerSettingsBuilder;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

/** How the library creates a changelog on brokers that refuse settings. */
class ChangelogAdminTest {

  private static final String CHANGELOG = "g-changelog-in";

  private final List<Map<String, String>> requests = new ArrayList<>();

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
    return new CreateTopicsResult(Map.of(CHANGELOG, answer(null, refusal))) {};
  }

  private static DescribeTopicsResult describe(String topic) {
    var partitions = List.of(new TopicPartitionInfo(0, null, List.of(), List.of()));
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
