package io.hamstring.contract.names;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The configuration of a changelog topic. The operator and the library use it to create changelogs
 * and to validate existing ones.
 *
 * @param values the topic configs by name; a missing config has the broker default, or is unknown
 */
public record ChangelogSettings(Map<String, String> values) {

  public static final String TOMBSTONE_RETENTION = "delete.retention.ms";

  /**
   * One day in milliseconds, the preferred {@code delete.retention.ms}. A replica that is offline
   * for longer than the retention misses tombstones, so deleted keys can reappear.
   */
  public static final String ONE_DAY = Long.toString(Duration.ofDays(1).toMillis());

  private static final String POLICY = "cleanup.policy";
  private static final String SEGMENT_BYTES = "segment.bytes";
  private static final String SEGMENT_TIME = "segment.ms";
  private static final String DIRTY_RATIO = "min.cleanable.dirty.ratio";

  /** The {@code delete.retention.ms} with which earlier releases created changelogs. */
  private static final String FORMER_TOMBSTONE_RETENTION = "900000";

  /**
   * The preferred configuration. The active segment is never compacted, so small segments reduce
   * the data that a restore reads.
   */
  public static final ChangelogSettings PREFERRED =
      new ChangelogSettings(
          Map.of(
              POLICY, "compact",
              SEGMENT_BYTES, "4194304",
              SEGMENT_TIME, "600000",
              DIRTY_RATIO, "0.3",
              TOMBSTONE_RETENTION, ONE_DAY));

  public ChangelogSettings {
    values = Map.copyOf(values);
  }

  /**
   * The configurations to try, in order, until the brokers accept one. Managed Kafka services
   * enforce minimums, such as 50 MiB segments, or forbid individual configs.
   */
  public static List<ChangelogSettings> attempts() {
    var largerSegments = PREFERRED.with(SEGMENT_BYTES, Integer.toString(50 << 20));
    var defaultRatio = largerSegments.without(DIRTY_RATIO);
    var defaultTime = defaultRatio.without(SEGMENT_TIME);
    var defaultSegments = defaultTime.without(SEGMENT_BYTES);
    return List.of(
        PREFERRED,
        largerSegments,
        defaultRatio,
        defaultTime,
        defaultSegments,
        defaultSegments.without(TOMBSTONE_RETENTION));
  }

  private ChangelogSettings with(String name, String value) {
    var changed = new HashMap<>(values);
    changed.put(name, value);
    return new ChangelogSettings(changed);
  }

  private ChangelogSettings without(String name) {
    var rest = new HashMap<>(values);
    rest.remove(name);
    return new ChangelogSettings(rest);
  }

  /** The warning for a topic that was created with these settings instead of {@link #PREFERRED}. */
  public String describeFallback() {
    var differences =
        PREFERRED.values.keySet().stream()
            .filter(name -> !PREFERRED.values.get(name).equals(values.get(name)))
            .sorted()
            .map(
                name ->
                    values.containsKey(name)
                        ? name + "=" + values.get(name)
                        : "the default " + name)
            .toList();
    return "created with %s, because Kafka refused the preferred settings; it is compacted later, so a takeover can take longer"
        .formatted(String.join(", ", differences));
  }

  /** Whether {@code delete.retention.ms} still has the short value that earlier releases set. */
  public boolean hasFormerTombstoneRetention() {
    return FORMER_TOMBSTONE_RETENTION.equals(values.get(TOMBSTONE_RETENTION));
  }

  /** Returns a copy with {@code delete.retention.ms} set to one day. */
  public ChangelogSettings withRaisedTombstoneRetention() {
    return with(TOMBSTONE_RETENTION, ONE_DAY);
  }

  /** Whether {@code cleanup.policy} is known to be anything other than {@code compact}. */
  public boolean isNotOnlyCompacted() {
    return !values.getOrDefault(POLICY, "compact").equals("compact");
  }

  /**
   * Describes how these settings can corrupt the state in a topic, with the remedy; empty if no
   * problem is known.
   */
  public Optional<String> problemOf(String topic) {
    if (isNotOnlyCompacted()) {
      return Optional.of(
          "Kafka may delete state from topic %s because of its settings; set its cleanup.policy to compact with kafka-configs.sh"
              .formatted(topic));
    }
    return number(TOMBSTONE_RETENTION)
        .filter(millis -> millis < Long.parseLong(ONE_DAY))
        .map(
            millis ->
                "topic %s keeps tombstones for only %d ms, so a broker that is away for longer brings deleted keys back; set its %s to %s with kafka-configs.sh"
                    .formatted(topic, millis, TOMBSTONE_RETENTION, ONE_DAY));
  }

  /** The numeric value of a config, or empty if it is unknown. */
  public Optional<Long> number(String name) {
    return Optional.ofNullable(values.get(name))
        .filter(text -> text.matches("\\d{1,18}"))
        .map(Long::valueOf);
  }
}
