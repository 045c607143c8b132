package io.hamstring.contract.names;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Settings of a changelog topic: those that the operator and the library ask for, and their check
 * of an existing one.
 *
 * @param values by name; a missing one is the brokers' default, or unknown
 */
public record ChangelogSettings(Map<String, String> values) {

  public static final String TOMBSTONE_RETENTION = "delete.retention.ms";

  /** A replica that is away for longer misses tombstones, and brings deleted keys back. */
  public static final String ONE_DAY = Long.toString(Duration.ofDays(1).toMillis());

  private static final String POLICY = "cleanup.policy";
  private static final String SEGMENT_BYTES = "segment.bytes";
  private static final String SEGMENT_TIME = "segment.ms";
  private static final String DIRTY_RATIO = "min.cleanable.dirty.ratio";

  /** What earlier releases have given their changelogs. */
  private static final String FORMER_TOMBSTONE_RETENTION = "900000";

  /** The newest segment is never compacted, so small ones leave a restore less to read. */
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
   * What to ask for, until the brokers accept it. Providers set minimums, such as segments of 50
   * MiB, or forbid single settings.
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

  /** For the warning about a topic that was created with these instead of the preferred ones. */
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

  /** Whether tombstones are kept as briefly as earlier releases have asked for. */
  public boolean hasFormerTombstoneRetention() {
    return FORMER_TOMBSTONE_RETENTION.equals(values.get(TOMBSTONE_RETENTION));
  }

  /** These settings after the retention of tombstones was raised. */
  public ChangelogSettings withRaisedTombstoneRetention() {
    return with(TOMBSTONE_RETENTION, ONE_DAY);
  }

  /** Whether Kafka is known to delete old records of the topic, or not to compact it. */
  public boolean isNotOnlyCompacted() {
    return !values.getOrDefault(POLICY, "compact").equals("compact");
  }

  /** How these settings can damage the state in a topic, and the remedy. */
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

  /** Empty if the setting is unknown. */
  public Optional<Long> number(String name) {
    return Optional.ofNullable(values.get(name))
        .filter(text -> text.matches("\\d{1,18}"))
        .map(Long::valueOf);
  }
}
