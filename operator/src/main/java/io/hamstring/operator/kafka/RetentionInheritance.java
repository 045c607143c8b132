package io.hamstring.operator.kafka;

import static io.hamstring.operator.kafka.TopicConfigs.CLEANUP;
import static io.hamstring.operator.kafka.TopicConfigs.RETENTION;
import static io.hamstring.operator.kafka.TopicConfigs.SIZE_LIMIT;

import io.hamstring.operator.kafka.BrokerDefaults.Default;
import io.hamstring.operator.message.ReportedText;
import io.hamstring.operator.spec.RequiredTopic;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;

/**
 * Gives new output topics at least the retention of their upstream topics. Output records keep the
 * timestamps of their input, so a shorter retention would delete the output of a backlog. Size
 * limits and compaction are not inherited, because they could delete unprocessed records. Dead
 * letters wait for a person, so their topics have no limit. Neither do the topics whose timestamps
 * come from a field, because the age of those records is unknown.
 */
final class RetentionInheritance {

  private static final Set<ConfigSource> OF_BROKERS =
      EnumSet.of(
          ConfigSource.DEFAULT_CONFIG,
          ConfigSource.STATIC_BROKER_CONFIG,
          ConfigSource.DYNAMIC_BROKER_CONFIG,
          ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG);

  private static final String NO_LIMIT = "-1";
  private static final String TIERED_STORAGE = "remote.storage.enable";

  /**
   * The warning Event for a new topic lists the upstream settings that limit disk usage but were
   * not inherited. It lists at most this many, so that it stays short if there are many upstream
   * topics.
   */
  private static final int MAX_NAMED_LIMITS = 4;

  private final PartialResults<String, Config> sources;
  private final BrokerDefaults defaults;

  /** The missing topics that will keep their records forever. */
  private final Set<String> newUnlimited;

  /** Reads the retention of the sources of these missing topics. */
  RetentionInheritance(Admin admin, Collection<RequiredTopic> missing, BrokerDefaults defaults) {
    this.sources =
        TopicConfigs.describe(
                admin,
                missing.stream().flatMap(RetentionInheritance::sourcesOf).distinct().toList())
            .join();
    this.defaults = defaults;
    this.newUnlimited =
        missing.stream()
            .filter(
                topic -> keepsDeadLetters(topic) || NO_LIMIT.equals(topic.config().get(RETENTION)))
            .map(RequiredTopic::name)
            .collect(Collectors.toSet());
  }

  private static boolean keepsDeadLetters(RequiredTopic topic) {
    return topic.holdsDeadLetters() && !topic.config().containsKey(RETENTION);
  }

  private static boolean keepsEventsOfAnyAge(RequiredTopic topic) {
    return topic.hasFieldTimestamps() && !topic.config().containsKey(RETENTION);
  }

  private static Stream<String> sourcesOf(RequiredTopic topic) {
    return topic.holdsDeadLetters()
            || topic.hasFieldTimestamps()
            || topic.config().containsKey(RETENTION)
        ? Stream.empty()
        : topic.retentionSources().stream();
  }

  /**
   * Whether enough is known about the upstream topics to create {@code topic}. For each upstream
   * topic, the retention was read, the topic does not exist, or Kafka refused the request. Any
   * other error postpones the creation.
   */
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

  /** The warning for a new topic that keeps records for longer than the brokers' default. */
  Optional<TopicWarning> growthWarningFor(RequiredTopic topic) {
    if (keepsEventsOfAnyAge(topic)) {
      return Optional.of(TopicWarning.unlimitedRetention(topic));
    }
    return longestUpstreamOf(topic)
        .filter(millis -> millis > defaultRetention().value())
        .map(millis -> longerRetention(topic, textOf(millis)));
  }

  private static Optional<String> refusalOf(Exception failure) {
    return AdminErrorClassifier.refusalOf(
        failure, "DescribeConfigs", "DescribeConfigs on the input topics");
  }

  private Stream<Exception> failuresOf(RequiredTopic topic) {
    return sourcesOf(topic).flatMap(source -> sources.failureOf(source).stream());
  }

  /** The retention settings to add to those of the spec; empty if the brokers' defaults suffice. */
  Map<String, String> settingsOf(RequiredTopic topic) {
    if (keepsDeadLetters(topic)) {
      return topic.config().containsKey(SIZE_LIMIT)
          ? Map.of(RETENTION, NO_LIMIT)
          : Map.of(RETENTION, NO_LIMIT, SIZE_LIMIT, NO_LIMIT);
    }
    if (keepsEventsOfAnyAge(topic)) {
      return Map.of(RETENTION, NO_LIMIT);
    }
    return longestUpstreamOf(topic)
        .flatMap(millis -> defaultRetention().overrideFor(millis))
        .map(millis -> Map.of(RETENTION, textOf(millis)))
        .orElse(Map.of());
  }

  private Optional<Long> longestUpstreamOf(RequiredTopic topic) {
    return sourcesOf(topic)
        .flatMap(
            source ->
                newUnlimited.contains(source)
                    ? Stream.of(TopicConfigs.UNLIMITED)
                    : sources.of(source).flatMap(TopicConfigs::retentionMillis).stream())
        .max(Long::compare);
  }

  /** An upstream topic without an override gives a better estimate than the controller. */
  private Default defaultRetention() {
    var reported = defaults.retention();
    return sources.succeeded().values().stream()
        .filter(config -> reported.isEstimate() && config.get(RETENTION) != null)
        .filter(config -> OF_BROKERS.contains(config.get(RETENTION).source()))
        .flatMap(config -> TopicConfigs.number(config, RETENTION).stream())
        .findFirst()
        .map(millis -> new Default(millis < 0 ? TopicConfigs.UNLIMITED : millis, true))
        .orElse(reported);
  }

  private static String textOf(long millis) {
    return millis == TopicConfigs.UNLIMITED ? NO_LIMIT : Long.toString(millis);
  }

  private TopicWarning longerRetention(RequiredTopic topic, String retention) {
    var limits = sourcesOf(topic).sorted().flatMap(source -> omittedLimits(topic, source)).toList();
    var omitted =
        ". These limits were not inherited: " + ReportedText.listed(limits, MAX_NAMED_LIMITS);
    return new TopicWarning(
        topic,
        "RetentionInherited",
        ("created with the input's retention, retention.ms=%s%s, instead of the brokers' default"
                + "%s%s. Check that the brokers have enough disk space, or set retention.ms or"
                + " retention.bytes in spec.kafka.topics.config for new topics and with"
                + " kafka-configs.sh for existing ones. A limit can delete unprocessed records")
            .formatted(
                retention,
                retention.equals(NO_LIMIT) ? " (unlimited)" : "",
                defaultRetention().isEstimate() ? "" : " of " + defaultRetention().value(),
                limits.isEmpty() ? "" : omitted));
  }

  /** The settings that limit the disk usage of {@code source}, but not that of the new topic. */
  private Stream<String> omittedLimits(RequiredTopic topic, String source) {
    return sources.of(source).stream()
        .flatMap(config -> limitsOf(config).map(config::get))
        // Only topic-level overrides count, because the brokers' defaults also apply to the new
        // topic.
        .filter(limit -> limit.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG)
        .filter(limit -> !topic.config().containsKey(limit.name()))
        .map(limit -> "%s=%s of %s".formatted(limit.name(), limit.value(), source));
  }

  private static Stream<String> limitsOf(Config config) {
    var cleanup = TopicConfigs.text(config, CLEANUP);
    var limits = Stream.<String>builder();
    if (cleanup.contains("delete") && TopicConfigs.number(config, SIZE_LIMIT).orElse(-1L) >= 0) {
      limits.add(SIZE_LIMIT);
    }
    if (cleanup.contains("compact")) {
      limits.add(CLEANUP);
    }
    if (Boolean.parseBoolean(TopicConfigs.text(config, TIERED_STORAGE))) {
      limits.add(TIERED_STORAGE);
    }
    return limits.build();
  }
}
