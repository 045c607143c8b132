package io.hamstring.operator.kafka;

import io.hamstring.operator.spec.RequiredTopic;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Gives new topics between stages at least the retention of the topics before them. Results keep
 * the timestamps of their input, so a shorter retention would delete the results of a backlog.
 */
final class RetentionInheritance {

  /** Assumed if the brokers do not name theirs, so that a short input shortens nothing. */
  private static final Duration KAFKA_DEFAULT = Duration.ofDays(7);

  private final PartialResults<String, Config> sources;
  private final long defaultMillis;

  /** Reads the retention of the sources of these missing topics. */
  RetentionInheritance(Admin admin, Collection<RequiredTopic> missing) {
    this.sources =
        TopicConfigs.describe(
                admin,
                missing.stream().flatMap(RetentionInheritance::sourcesOf).distinct().toList())
            .join();
    this.defaultMillis =
        sources.succeeded().isEmpty()
            ? 0
            : defaultRetention(admin, missing.iterator().next().name());
  }

  /** A dry run shows the brokers' default without a permission on the cluster. */
  private static long defaultRetention(Admin admin, String name) {
    var dryRun =
        admin.createTopics(
            List.of(new NewTopic(name, Optional.empty(), Optional.empty())),
            new CreateTopicsOptions().validateOnly(true));
    return PartialResults.await(dryRun.config(name))
        .flatMap(TopicConfigs::retentionMillis)
        .orElse(KAFKA_DEFAULT.toMillis());
  }

  private static Stream<String> sourcesOf(RequiredTopic topic) {
    return topic.config().containsKey(TopicConfigs.RETENTION)
        ? Stream.empty()
        : topic.retentionSources().stream();
  }

  /** Whether Kafka has answered for all sources. Until then, the topic is not created. */
  boolean isDecided(RequiredTopic topic) {
    return failuresOf(topic)
        .allMatch(
            failure ->
                AdminErrorClassifier.isMissingTopic(failure) || refusalOf(failure).isPresent());
  }

  /** Why the topic cannot inherit a retention; empty if it can. */
  Optional<String> refusalFor(RequiredTopic topic) {
    return failuresOf(topic).flatMap(failure -> refusalOf(failure).stream()).findFirst();
  }

  private static Optional<String> refusalOf(Exception failure) {
    return AdminErrorClassifier.refusalOf(
        failure, "DescribeConfigs", "DescribeConfigs on the input topics");
  }

  private Stream<Exception> failuresOf(RequiredTopic topic) {
    return sourcesOf(topic).flatMap(source -> sources.failureOf(source).stream());
  }

  /** The settings with which to create the topic. */
  Map<String, String> configOf(RequiredTopic topic) {
    var config = new HashMap<>(topic.config());
    sourcesOf(topic)
        .flatMap(source -> sources.of(source).flatMap(TopicConfigs::retentionMillis).stream())
        .max(Long::compare)
        .filter(millis -> millis > defaultMillis)
        .ifPresent(
            millis ->
                config.put(
                    TopicConfigs.RETENTION,
                    millis == TopicConfigs.UNLIMITED ? "-1" : millis.toString()));
    return config;
  }
}
