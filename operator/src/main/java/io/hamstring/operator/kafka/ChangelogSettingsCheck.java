package io.hamstring.operator.kafka;

import io.hamstring.contract.names.ChangelogSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the configuration of changelog topics. If a changelog still has the shorter tombstone
 * retention of an earlier release, this class increases it to one day. Used by one poll at a time.
 */
public final class ChangelogSettingsCheck {

  private static final Logger LOG = LoggerFactory.getLogger(ChangelogSettingsCheck.class);
  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);
  private static final int MAX_TOPICS_PER_POLL = 50;

  private final Map<String, Instant> askedAt = new HashMap<>();
  private final Map<String, ChangelogSettings> known = new HashMap<>();
  private final Map<String, String> refusals = new HashMap<>();

  /**
   * Reads the settings of the changelogs that are due for a check.
   *
   * @param existing the changelogs that exist
   * @param managed the changelogs that the operator is allowed to change
   */
  CompletableFuture<Void> refresh(
      Admin admin, Set<String> existing, Set<String> managed, Instant now) {
    List.of(askedAt, known, refusals).forEach(map -> map.keySet().retainAll(existing));
    existing.forEach(topic -> askedAt.putIfAbsent(topic, Instant.EPOCH));
    var due =
        askedAt.entrySet().stream()
            .filter(asked -> !now.isBefore(asked.getValue().plus(REFRESH_INTERVAL)))
            .sorted(Map.Entry.comparingByValue())
            .limit(MAX_TOPICS_PER_POLL)
            .map(Map.Entry::getKey)
            .toList();
    due.forEach(topic -> askedAt.put(topic, now));
    return TopicConfigs.describe(admin, due)
        .thenCompose(configs -> update(admin, configs.succeeded(), managed));
  }

  private CompletableFuture<Void> update(
      Admin admin, Map<String, Config> read, Set<String> managed) {
    read.forEach((topic, config) -> known.put(topic, settingsOf(config)));
    refusals.keySet().removeAll(read.keySet());
    return raiseTombstoneRetention(
        admin,
        read.keySet().stream()
            .filter(managed::contains)
            .filter(topic -> known.get(topic).hasFormerTombstoneRetention())
            .toList());
  }

  private static ChangelogSettings settingsOf(Config config) {
    return new ChangelogSettings(
        config.entries().stream()
            .filter(entry -> ChangelogSettings.PREFERRED.values().containsKey(entry.name()))
            .filter(entry -> entry.value() != null)
            .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value)));
  }

  private CompletableFuture<Void> raiseTombstoneRetention(Admin admin, List<String> topics) {
    if (topics.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    var entry = new ConfigEntry(ChangelogSettings.TOMBSTONE_RETENTION, ChangelogSettings.ONE_DAY);
    var changes = new HashMap<ConfigResource, Collection<AlterConfigOp>>();
    for (var topic : topics) {
      changes.put(
          new ConfigResource(ConfigResource.Type.TOPIC, topic),
          List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET)));
    }
    return PartialResults.collect(admin.incrementalAlterConfigs(changes).values())
        .thenAccept(this::onRaised);
  }

  private void onRaised(PartialResults<ConfigResource, Void> results) {
    for (var topic : results.succeeded().keySet()) {
      known.compute(topic.name(), (_, settings) -> settings.withRaisedTombstoneRetention());
      LOG.atInfo()
          .addKeyValue("topic", topic.name())
          .log(
              "increased {} of the changelog topic to 1 day",
              ChangelogSettings.TOMBSTONE_RETENTION);
    }
    results.failed().forEach((topic, failure) -> refusals.put(topic.name(), explain(failure)));
  }

  private static String explain(Exception failure) {
    return AdminErrorClassifier.isNotAuthorized(failure)
        ? " or grant the operator AlterConfigs on the topic"
        : " because the operator could not: " + AdminErrorClassifier.messageOf(failure);
  }

  boolean isNotOnlyCompacted(String topic) {
    return known.containsKey(topic) && known.get(topic).isNotOnlyCompacted();
  }

  /** How the settings of a changelog can damage the state, and the remedy. */
  Optional<String> problemOf(String topic) {
    return Optional.ofNullable(known.get(topic))
        .flatMap(settings -> settings.problemOf(topic))
        .map(problem -> problem + refusals.getOrDefault(topic, ""));
  }
}
