package io.hamstring.contract.report;

import io.hamstring.contract.report.TrialPolicy.Flag;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The rollout state that a stage's workers require. The operator stores it in a ConfigMap that each
 * pod mounts. A version is the hash of a pod template.
 *
 * @param accepted the last known good (proven) version, with the {@link #outdated} suffix if its
 *     Secrets have changed. A worker whose version differs from this value runs a canary trial when
 *     it starts. If the value is empty, no worker runs a trial.
 */
public record RolloutState(String accepted, Baseline baseline, TrialPolicy policy) {

  /** The entry that the operators of all releases write. */
  public static final String ACCEPTED = "accepted";

  private static final String OUTDATED = ".outdated";

  private static final String BLOCKED = "blocked";
  private static final String UNDECIDED = "undecided";
  private static final String RECORDS_PER_FAILURE = "records-per-failure";
  private static final String BATCH_SECONDS = "batch-seconds";
  private static final String TRIAL_SECONDS = "trial-seconds";
  private static final String EXCUSED = "excused";

  private static final Map<Flag, String> FLAGS =
      new EnumMap<>(
          Map.of(
              Flag.FAILED,
              "failed",
              Flag.ALONE,
              "alone",
              Flag.RETRIAL,
              "retrial",
              Flag.ON_POISON_ONLY,
              "on-poison-only",
              Flag.JUDGED,
              "judged"));

  private static final Pattern RECORD_ID = Pattern.compile("(.+)@(-?[0-9]{1,18})");

  /**
   * The failures and delays of the last known good (proven) version. A new version does not fail
   * its canary trial for having the same ones.
   *
   * @param blocked the records that block the proven workers, in {@link #recordId} format
   * @param undecided the records that block the proven workers although they may be valid, in the
   *     same format
   * @param tolerance how many records may fail on the new version
   * @param batchTime the duration of the proven version's slow batches
   */
  public record Baseline(
      SortedSet<String> blocked,
      SortedSet<String> undecided,
      Tolerance tolerance,
      Duration batchTime) {

    public static final Baseline NONE =
        new Baseline(new TreeSet<>(), new TreeSet<>(), new Tolerance.None(), Duration.ZERO);

    public Baseline {
      blocked = Collections.unmodifiableSortedSet(new TreeSet<>(blocked));
      undecided =
          Collections.unmodifiableSortedSet(
              undecided == null ? new TreeSet<>() : new TreeSet<>(undecided));
    }

    public Baseline with(Tolerance other) {
      return new Baseline(blocked, undecided, other, batchTime);
    }
  }

  /** The state when no rollout is in progress. */
  public static RolloutState accepting(String version) {
    return new RolloutState(version, Baseline.NONE, TrialPolicy.DEFAULT);
  }

  /**
   * Reads the entries of the ConfigMap.
   *
   * @param entries returns the value for a key, or an empty string if the key is absent
   */
  public static RolloutState read(UnaryOperator<String> entries) {
    var flagged = new EnumMap<>(FLAGS);
    flagged.replaceAll((_, key) -> entries.apply(key).strip());
    var version =
        flagged.values().stream().filter(value -> !value.isEmpty()).findFirst().orElse("");
    flagged.values().removeIf(value -> value.isEmpty() || !value.equals(version));
    long seconds = number(entries.apply(TRIAL_SECONDS));
    return new RolloutState(
        entries.apply(ACCEPTED).strip(),
        new Baseline(
            new TreeSet<>(entries.apply(BLOCKED).lines().toList()),
            new TreeSet<>(entries.apply(UNDECIDED).lines().toList()),
            Tolerance.ofRecordsPerFailure(number(entries.apply(RECORDS_PER_FAILURE))),
            Duration.ofSeconds(number(entries.apply(BATCH_SECONDS)))),
        new TrialPolicy(
            Duration.ofSeconds(Math.max(TrialPolicy.DEFAULT_DURATION.toSeconds(), seconds)),
            version,
            flagged.keySet(),
            offsets(entries.apply(EXCUSED))));
  }

  private static Map<String, Long> offsets(String entry) {
    return entry
        .lines()
        .map(RECORD_ID::matcher)
        .filter(Matcher::matches)
        .collect(Collectors.toMap(id -> id.group(1), id -> Long.valueOf(id.group(2)), Math::max));
  }

  private static long number(String entry) {
    return entry.strip().matches("[0-9]{1,9}") ? Long.parseLong(entry.strip()) : 0;
  }

  private static String entry(long number) {
    return number == 0 ? "" : Long.toString(number);
  }

  private static String entry(Map<String, Long> offsets) {
    return offsets.entrySet().stream()
        .map(offset -> offset.getKey() + "@" + offset.getValue())
        .sorted()
        .collect(Collectors.joining("\n"));
  }

  /** The entries of the ConfigMap. */
  public Map<String, String> entries() {
    var entries = new TreeMap<String, String>();
    policy.flags().forEach(flag -> entries.put(FLAGS.get(flag), policy.version()));
    entries.put(BLOCKED, String.join("\n", baseline.blocked()));
    entries.put(UNDECIDED, String.join("\n", baseline.undecided()));
    entries.put(RECORDS_PER_FAILURE, entry(baseline.tolerance().recordsPerFailure()));
    entries.put(BATCH_SECONDS, entry(baseline.batchTime().toSeconds()));
    if (!policy.duration().equals(TrialPolicy.DEFAULT_DURATION)) {
      entries.put(TRIAL_SECONDS, entry(policy.duration().toSeconds()));
    }
    entries.put(EXCUSED, entry(policy.excused()));
    entries.values().removeIf(String::isEmpty);
    entries.put(ACCEPTED, accepted);
    return entries;
  }

  /**
   * Returns the {@code accepted} value to store when the Secrets of the proven {@code version} have
   * changed. A worker that starts afterwards reads the new Secrets, so it must pass a canary trial.
   * Running workers need no trial.
   */
  public static String outdated(String version) {
    return version + OUTDATED;
  }

  /** The proven version, even if it is outdated. */
  public String proven() {
    return accepted.endsWith(OUTDATED)
        ? accepted.substring(0, accepted.length() - OUTDATED.length())
        : accepted;
  }

  /** The version that has {@linkplain Flag#FAILED failed}, or empty. */
  public String failed() {
    return policy.flags().contains(Flag.FAILED) ? policy.version() : "";
  }

  /** Whether workers with this version need no trial. */
  public boolean accepts(String version) {
    return accepted.isEmpty() || version.isEmpty() || accepted.equals(version);
  }

  /**
   * The ID of the record that blocks a partition, as {@code topic-partition@offset}, if the failure
   * is attributed to that record.
   */
  public static Optional<String> recordId(PartitionReport partition) {
    return idIf(partition, wait -> wait.general().has(ProblemCode.Trait.BLAMES_RECORD));
  }

  /** The ID of the record that blocks a partition, if that record may be valid. */
  public static Optional<String> undecidedRecordId(PartitionReport partition) {
    return idIf(partition, wait -> wait.general() == ProblemCode.UNDECIDED);
  }

  /** The ID of the record that blocks a partition, if the stage has explicitly rejected it. */
  public static Optional<String> rejectedRecordId(PartitionReport partition) {
    return idIf(partition, wait -> wait.code() == ProblemCode.EXPLICIT_REJECTION);
  }

  private static Optional<String> idIf(
      PartitionReport partition, Predicate<PartitionWait> applies) {
    return Optional.ofNullable(partition.waiting())
        .filter(applies)
        .map(wait -> partition.topic() + "-" + partition.partition() + "@" + wait.offset());
  }
}
