package io.hamstring.operator.kafka;

import static io.hamstring.operator.telemetry.StageObservations.T0;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsResult;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsResult;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.Test;

class ChangelogSettingsCheckTest {

  private static final String TOPIC = "g-changelog-in";
  private static final String RETENTION = "delete.retention.ms";
  private static final ConfigResource RESOURCE =
      new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);

  private final ChangelogSettingsCheck check = new ChangelogSettingsCheck();

  /** The settings of a changelog that the operator of commit b779c243 has created. */
  private final Map<String, String> settings =
      new HashMap<>(Map.of("cleanup.policy", "compact", RETENTION, "900000"));

  private Set<String> managed = Set.of(TOPIC);
  private boolean mayAlter = true;

  private DescribeConfigsResult describe() {
    var entries =
        settings.entrySet().stream()
            .map(entry -> new ConfigEntry(entry.getKey(), entry.getValue()))
            .toList();
    return new DescribeConfigsResult(
        Map.of(RESOURCE, KafkaFuture.completedFuture(new Config(entries)))) {};
  }

  private AlterConfigsResult alter(Map<?, ?> changes) throws ReflectiveOperationException {
    var answer = new KafkaFutureImpl<Void>();
    if (mayAlter) {
      for (var change : (Collection<?>) changes.get(RESOURCE)) {
        var entry = ((AlterConfigOp) change).configEntry();
        settings.put(entry.name(), entry.value());
      }
      answer.complete(null);
    } else {
      answer.completeExceptionally(new TopicAuthorizationException("no"));
    }
    var constructor = AlterConfigsResult.class.getDeclaredConstructor(Map.class);
    constructor.setAccessible(true);
    return constructor.newInstance(Map.of(RESOURCE, answer));
  }

  private void refreshAt(long second) {
    var admin =
        (Admin)
            Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (proxy, method, arguments) ->
                    arguments[0] instanceof Map<?, ?> changes ? alter(changes) : describe());
    check.refresh(admin, Set.of(TOPIC), managed, T0.plusSeconds(second)).join();
  }

  @Test
  void formerRetentionOfTombstonesIsRaised() {
    refreshAt(0);

    assertThat(settings).isEqualTo(Map.of("cleanup.policy", "compact", RETENTION, "86400000"));
    assertThat(check.problemOf(TOPIC)).isEmpty();
  }

  @Test
  void missingPermissionIsNamedUntilItIsGranted() {
    mayAlter = false;
    refreshAt(0);
    assertThat(check.problemOf(TOPIC).orElseThrow()).contains(RETENTION, "AlterConfigs");

    mayAlter = true;
    refreshAt(60);
    assertThat(check.problemOf(TOPIC)).isEmpty();
  }

  @Test
  void topicOfTheUserIsOnlyReported() {
    managed = Set.of();
    refreshAt(0);

    assertThat(settings).containsEntry(RETENTION, "900000");
    assertThat(check.problemOf(TOPIC).orElseThrow()).contains(RETENTION);
  }

  @Test
  void valuesOfTheUserAreOnlyReported() {
    settings.put(RETENTION, "3600000");
    refreshAt(0);
    assertThat(settings).containsEntry(RETENTION, "3600000");
    assertThat(check.problemOf(TOPIC).orElseThrow()).contains("3600000 ms");

    settings.put("cleanup.policy", "delete");
    refreshAt(60);
    assertThat(check.isNotOnlyCompacted(TOPIC)).isTrue();
  }
}
