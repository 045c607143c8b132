package io.hamstring.contract.settings;

import io.hamstring.contract.StageType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The batch settings of a pipeline ({@code environment.kafka_transaction_batch}).
 *
 * @param global limits for all stages; missing values have defaults
 * @param stages limits by stage type, HAMSTRING's module name or stage name
 * @param topics limits by input topic
 */
public record BatchSettings(
    BatchLimits global,
    Map<String, BatchLimits> stages,
    Map<String, BatchLimits> topics,
    GroupCommit groupCommit) {

  /** HAMSTRING's defaults: 50 records, 50 ms. */
  public static final BatchLimits DEFAULT_LIMITS = new BatchLimits(50, Duration.ofMillis(50));

  /** HAMSTRING's defaults for stages: 10 records for a detector, 25 for an alerter. */
  public static final Map<String, BatchLimits> DEFAULT_STAGES =
      Map.of("detector", new BatchLimits(10, null), "alerter", new BatchLimits(25, null));

  public BatchSettings {
    global = DEFAULT_LIMITS.overriddenBy(global);
    stages = Map.copyOf(stages);
    topics = Map.copyOf(topics);
  }

  /** The settings of a pipeline without a batch section. */
  public static BatchSettings defaults() {
    return new BatchSettings(DEFAULT_LIMITS, DEFAULT_STAGES, Map.of(), GroupCommit.DEFAULT);
  }

  public BatchSettings with(GroupCommit other) {
    return new BatchSettings(global, stages, topics, other);
  }

  /**
   * Removes entries of other stages and topics, so that a change for another stage does not restart
   * this one.
   */
  public BatchSettings forStage(String stageName, StageType type, List<String> inputs) {
    var keys = List.of(type.id(), type.fullName(), stageName);
    return new BatchSettings(global, only(stages, keys), only(topics, inputs), groupCommit);
  }

  private static Map<String, BatchLimits> only(Map<String, BatchLimits> limits, List<String> keys) {
    var selected = new HashMap<>(limits);
    selected.keySet().retainAll(keys);
    return selected;
  }

  /**
   * Keys under {@code stages} that match no stage and no type, probably because of a typing error.
   */
  public static List<String> unknownStageKeys(
      Map<String, BatchLimits> stages, List<String> stageNames) {
    return stages.keySet().stream()
        .filter(key -> !stageNames.contains(key))
        .filter(
            key ->
                Stream.of(StageType.values())
                    .noneMatch(type -> type.id().equals(key) || type.fullName().equals(key)))
        .sorted()
        .toList();
  }

  /**
   * The batch size and timeout at one level of the configuration. Either can be null, then the next
   * lower level applies.
   *
   * @param size maximum number of Kafka records, at least 1, or null
   * @param timeout how long an incomplete batch waits for more records, or null
   */
  public record BatchLimits(Integer size, Duration timeout) {

    public static final BatchLimits NONE = new BatchLimits(null, null);

    public BatchLimits {
      if (size != null && size < 1) {
        throw new IllegalArgumentException("batch size must be at least 1, was " + size);
      }
      if (timeout != null && timeout.isNegative()) {
        throw new IllegalArgumentException("batch timeout must not be negative, was " + timeout);
      }
    }

    /** Returns these limits, replaced by those that {@code higher} sets. */
    public BatchLimits overriddenBy(BatchLimits higher) {
      return new BatchLimits(
          higher.size != null ? higher.size : size,
          higher.timeout != null ? higher.timeout : timeout);
    }
  }

  /**
   * How many batches one transaction can contain.
   *
   * @param maxRecords input records per transaction, at least 1
   * @param maxBytes output bytes per transaction, at least 1
   * @param maxDelay how long a transaction can stay open for more batches
   * @param interval the time from one commit to the next under steady traffic; see {@link
   *     #limitedInterval}
   */
  public record GroupCommit(
      boolean enabled, int maxRecords, long maxBytes, Duration maxDelay, Duration interval) {

    public static final Duration MAX_INTERVAL = Duration.ofSeconds(1);

    private static final Duration DEFAULT_INTERVAL = Duration.ofMillis(100);

    /** 150,000 records, 16 MiB, 100 ms; see the benchmark. */
    public static final GroupCommit DEFAULT =
        new GroupCommit(true, 150_000, 16L << 20, Duration.ofMillis(100));

    /** Each transaction contains one batch. */
    public static final GroupCommit OFF = new GroupCommit(false, 1, 1, Duration.ZERO);

    public GroupCommit {
      if (maxRecords < 1 || maxBytes < 1 || maxDelay.isNegative()) {
        throw new IllegalArgumentException(
            "group commit needs maxRecords >= 1, maxBytes >= 1 and maxDelay >= 0, was %d, %d, %s"
                .formatted(maxRecords, maxBytes, maxDelay));
      }
      if (interval.isNegative() || interval.compareTo(MAX_INTERVAL) > 0) {
        throw new IllegalArgumentException(
            "the commit interval must be from 0 to 1 s, was " + interval.toMillis() + " ms");
      }
    }

    /** With the default interval. */
    public GroupCommit(boolean enabled, int maxRecords, long maxBytes, Duration maxDelay) {
      this(enabled, maxRecords, maxBytes, maxDelay, DEFAULT_INTERVAL);
    }

    /** The interval that applies, which is at most {@code maxDelay}. */
    public Duration limitedInterval() {
      return interval.compareTo(maxDelay) < 0 ? interval : maxDelay;
    }

    /** With another interval, and a {@code maxDelay} that does not limit it. */
    public GroupCommit withInterval(Duration other) {
      var delay = other.compareTo(maxDelay) > 0 ? other : maxDelay;
      return new GroupCommit(enabled, maxRecords, maxBytes, delay, other);
    }
  }
}
