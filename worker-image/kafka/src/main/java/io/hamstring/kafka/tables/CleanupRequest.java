package io.hamstring.kafka.tables;

import static io.hamstring.kafka.tables.AdminFutures.byTopic;
import static io.hamstring.kafka.tables.AdminFutures.copyOf;

import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.tables.SharedAdminClient.Session;
import io.hamstring.recovery.client.TableClient.Cleanup;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;

/** Requests the settings that decide when Kafka deletes the rows of a table. */
final class CleanupRequest {

  private CleanupRequest() {}

  static Map<String, CompletableFuture<Optional<Cleanup>>> send(
      Session session, Set<String> topics) {
    var resources = byTopic(topics, topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic));
    var responses = session.admin().describeConfigs(resources.values()).values();
    return byTopic(
        topics,
        topic ->
            copyOf(responses.get(resources.get(topic)))
                .thenApply(CleanupRequest::cleanupOf)
                .exceptionallyCompose(
                    failure ->
                        KafkaErrorClassifier.isRefusal(failure)
                            ? CompletableFuture.completedFuture(Optional.empty())
                            : CompletableFuture.failedFuture(failure)));
  }

  private static Optional<Cleanup> cleanupOf(Config config) {
    return setting(config, TopicConfig.CLEANUP_POLICY_CONFIG)
        .flatMap(
            policy ->
                setting(config, TopicConfig.DELETE_RETENTION_MS_CONFIG)
                    .map(
                        millis ->
                            new Cleanup(
                                policy.contains(TopicConfig.CLEANUP_POLICY_COMPACT),
                                Duration.ofMillis(Long.parseLong(millis)))));
  }

  private static Optional<String> setting(Config config, String name) {
    return Optional.ofNullable(config.get(name)).map(entry -> entry.value());
  }
}
