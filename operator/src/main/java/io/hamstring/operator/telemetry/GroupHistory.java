package io.hamstring.operator.telemetry;

import io.hamstring.operator.telemetry.LastOffset.Fate;
import io.hamstring.operator.telemetry.PersistedWindow.Expiry;
import io.hamstring.operator.telemetry.PersistedWindow.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What the operator remembers of a stage's consumer group. It tells whether the group commits,
 * whether its offsets have expired, were deleted or went back, and whether its cluster was
 * replaced. Immutable.
 *
 * <p>The status must not grow with the partitions, so it stores only the sum of the offsets.
 *
 * @param source the cluster and topics of {@code offsets}; null until a poll has read all offsets
 * @param name the consumer group; null if unknown
 * @param former what an earlier operator process has stored; used while {@code source} is null
 */
public record GroupHistory(
    Source source,
    String name,
    Map<Partition, LastOffset> offsets,
    GroupUsage usage,
    LossDetector losses,
    CommitProgress commits,
    PersistedWindow former) {

  /** A stage that has never had offsets. */
  public static final GroupHistory NONE = of(PersistedWindow.EMPTY);

  /** Kafka's default of {@code offsets.retention.minutes}. */
  public static final Duration DEFAULT_RETENTION = Duration.ofDays(7);

  static GroupHistory of(PersistedWindow memory) {
    var expiry = memory.expiryOrNone();
    return new GroupHistory(
        null,
        null,
        Map.of(),
        new GroupUsage(expiry.usedAt(), memory.unusedSince(), expiry.retention(), null),
        LossDetector.of(memory),
        CommitProgress.of(memory),
        memory);
  }

  /** Why no worker is allowed to start, with the remedy; empty if nothing is known against it. */
  public Optional<String> obstacle() {
    var lost = lost();
    if (!lost.isEmpty()) {
      return Optional.of(
          Runbook.pointTo(
              "DataLoss",
              ("the offsets of %s%s have expired, so no worker starts; set them with a fromTime"
                      + " request. A time that is too early repeats records, and one that is too"
                      + " late skips them")
                  .formatted(
                      lost.getFirst(),
                      lost.size() == 1 ? "" : " and " + (lost.size() - 1) + " more")));
    }
    return restorable().isEmpty()
        ? Optional.empty()
        : Optional.of("its offsets have expired, and the operator is restoring them");
  }

  private SortedMap<Partition, LastOffset> offsetsWhere(Predicate<LastOffset> condition) {
    var selected = new TreeMap<>(offsets);
    selected.values().removeIf(condition.negate());
    return selected;
  }

  private boolean hasAny(Predicate<LastOffset> condition) {
    return offsets.values().stream().anyMatch(condition);
  }

  /** The expired offsets that can be written back. */
  public SortedMap<Partition, LastOffset> restorable() {
    return offsetsWhere(LastOffset::isRestorable);
  }

  /** The partitions whose offsets a user must set before a worker starts. */
  public List<Partition> lost() {
    return List.copyOf(offsetsWhere(LastOffset::isLost).keySet());
  }

  /** The partitions whose offsets are gone, and in which workers start without them. */
  public List<Partition> deleted() {
    return List.copyOf(offsetsWhere(last -> last.fate() == Fate.DELETED).keySet());
  }

  /** Whether a user must set the partition's offset before a worker starts. */
  public boolean isLost(Partition partition) {
    return offsets.containsKey(partition) && offsets.get(partition).isLost();
  }

  /** Whether the partition may still get its former offset back, if Kafka has none now. */
  public boolean mayRestore(Partition partition) {
    var last = offsets.get(partition);
    return isUnchecked() || last != null && (last.fate() == Fate.PRESENT || last.isRestorable());
  }

  /** When the operator first saw an offset above 0 in the partition, even if it is gone now. */
  public Optional<Instant> hasHadOffsetSince(Partition partition) {
    return Optional.ofNullable(offsets.get(partition)).map(LastOffset::since);
  }

  /** Whether the group has ever had an offset above 0 in the cluster at the stage's address. */
  public boolean hadOffsets() {
    return losses.hadOffsets();
  }

  /** Whether the group had offsets, and this operator process has not read them yet. */
  public boolean isUnchecked() {
    return source == null && former.source() != null && !former.expiryOrNone().deleted();
  }

  /** The time of the latest poll that read all offsets, or null. */
  public Instant checkedAt() {
    return usage.checkedAt();
  }

  /** Since when the group has had no members and no workers; empty if it has no offsets to lose. */
  public Optional<Instant> unusedSince() {
    return Optional.ofNullable(usage.unusedSince())
        .filter(_ -> hasAny(last -> last.fate() == Fate.PRESENT && last.since() != null));
  }

  /** Whether the group has had offsets that no worker has renewed for half of their retention. */
  public boolean mayExpireSoon(Instant now) {
    return isUnchecked() && former.expiryOrNone().expiredIn() != null
        || (isUnchecked() || !isDeleted()) && usage.isHalfOver(now);
  }

  private boolean isDeleted() {
    return !hasAny(last -> last.fate() != Fate.DELETED);
  }

  /** The latest evidence that Kafka went back or was replaced, however old. */
  public Optional<HistoryLoss> loss() {
    return losses.loss();
  }

  /** The most recently detected copy of offsets from another cluster, however old. */
  public Optional<OffsetCopy> copy() {
    return losses.copy();
  }

  GroupHistory withoutWorkers() {
    return new GroupHistory(source, name, offsets, usage, losses, commits.withoutWorkers(), former);
  }

  /**
   * The history after a poll.
   *
   * @param earlier the workers of the previous poll, by pod
   */
  GroupHistory plus(Map<String, WorkerObservation> earlier, StageObservation poll) {
    var nextLosses = losses.plus(poll);
    var nextCommits = commits.plus(earlier, poll);
    if (!hasAllOffsets(poll)) {
      return new GroupHistory(source, name, offsets, usage, nextLosses, nextCommits, former);
    }
    var now = Source.of(poll);
    var isSameGroup =
        source == null
            || now.cluster() != null
                && now.cluster().equals(source.cluster())
                && Objects.equals(name, poll.origins().group());
    var isSameAddress = now.id().equals(offsetsId());
    var before =
        source == null
            ? former.offsetsMissingIn(poll)
            : isSameGroup || isSameAddress ? offsets : Map.<Partition, LastOffset>of();
    var ifMissing = isSameGroup && now.cluster() != null ? usage.fateAt(poll) : Fate.DELETED;
    var next = new HashMap<Partition, LastOffset>();
    for (var partition : poll.partitions().keySet()) {
      LastOffset.after(poll, partition, before.get(partition), ifMissing)
          .ifPresent(last -> next.put(partition, last));
    }
    var idleSince = isSameAddress && usage.unusedSince() != null ? usage.unusedSince() : poll.at();
    return new GroupHistory(
        now,
        poll.origins().group(),
        Map.copyOf(next),
        usage.after(
            poll,
            isSameGroup ? renewedAt(poll) : null,
            next.values().stream().anyMatch(last -> last.since() != null) ? idleSince : null),
        nextLosses,
        nextCommits,
        PersistedWindow.EMPTY);
  }

  private String offsetsId() {
    return source == null ? former.offsetsId() : source.id();
  }

  /** A cluster that has given its ID before must give it again. */
  private boolean hasAllOffsets(StageObservation poll) {
    var known = source == null ? former.source() : source;
    return poll.retention().offsetsId() != null
        && (poll.origins().clusterId() != null || known == null || known.cluster() == null)
        && poll.group().isKnown()
        && poll.partitions().values().stream().allMatch(found -> found.committed().isKnown())
        && poll.topicProblems().values().stream()
            .filter(problem -> problem.role() == TopicProblem.Role.INPUT)
            .allMatch(problem -> problem.kind() == TopicProblem.Kind.PARTITIONS_NOT_ADDED);
  }

  /** Kafka deletes a group with its last offset. The retention of the next one starts anew. */
  private Instant renewedAt(StageObservation poll) {
    var isNewGroup =
        checkedAt() != null
            && !poll.origins().metadata().isEmpty()
            && (isDeleted()
                ? usage.usedAt() == null
                : !hasAny(last -> last.fate() == Fate.PRESENT));
    return isNewGroup ? checkedAt() : usage.usedAt();
  }

  /** What the status stores of this group. */
  PersistedWindow toPersist(StageObservation latest, boolean needsChangelog) {
    return new PersistedWindow(
        commits.noCommitSince(),
        List.of(),
        commits.committedSumToPersist(),
        usage.unusedSince(),
        usage.unusedSince() == null ? null : offsetsId(),
        commits.stallToPersist(latest.at()),
        Map.of(),
        losses.toPersist(latest),
        source == null ? former.expiry() : expiryToPersist(latest),
        needsChangelog);
  }

  /** Null if there is nothing to store, as while a worker runs. */
  private Expiry expiryToPersist(StageObservation latest) {
    var isStopped = hasAny(last -> last.fate().stopsStage());
    var expiry =
        new Expiry(usage.usedAt(), usage.retention(), isStopped ? source : null, isDeleted());
    return latest.hasStartedWorker() || !hadOffsets() && !isStopped || expiry.equals(Expiry.NONE)
        ? null
        : expiry;
  }
}
