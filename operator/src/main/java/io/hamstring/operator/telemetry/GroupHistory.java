package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.message.Runbook;
import io.hamstring.operator.telemetry.HistoryLoss.Kind;
import io.hamstring.operator.telemetry.LastOffset.Fate;
import io.hamstring.operator.telemetry.PersistedWindow.Expiry;
import io.hamstring.operator.telemetry.PersistedWindow.Source;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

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

  private static final int MAX_FORMER_OFFSETS = 32;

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
    if (lostFate().isPresent()) {
      return Optional.of(Runbook.pointTo("DataLoss", describeLoss(lostFate().get())));
    }
    return restorable().isEmpty()
        ? Optional.empty()
        : Optional.of("its offsets have expired, and the operator is restoring them");
  }

  /**
   * Whether a worker waits at records that are known to be new. A worker that finds records in
   * another cluster takes them for a copy, even if the operator saw that cluster while it was
   * empty. A restart ends the wait, but only {@code earliest} lets a new worker read these records.
   *
   * @param latest the poll that produced this history
   */
  public boolean hasWorkerWaitingAtNewRecords(StageObservation latest) {
    var seesNewCluster =
        !hadOffsets() || loss().filter(loss -> loss.kind() == Kind.CLUSTER_REPLACED).isPresent();
    return seesNewCluster
        && latest.offsetReset() == OffsetReset.EARLIEST
        && latest.at().equals(checkedAt())
        && lost().isEmpty()
        && latest.partitions().values().stream().anyMatch(found -> found.committed().value() < 0)
        && latest.workers().stream()
            .filter(worker -> worker.hasNewReport() && !worker.terminating())
            .flatMap(worker -> ReportedProblem.in(worker.report()).stream())
            .anyMatch(problem -> problem.is(ProblemCode.CLUSTER_REPLACED));
  }

  private String describeLoss(Fate fate) {
    var lost = lost();
    var places = lost.getFirst() + andMore(lost.size() - 1);
    var byTime =
        "set them with a fromTime request. A time that is too early repeats records, and one that"
            + " is too late skips them";
    if (fate == Fate.CLUSTER_REPLACED) {
      return ("the address leads to another Kafka cluster, which lacks the offsets of %s, so no"
              + " worker starts; fix the address, or mirror the offsets. Otherwise, %s")
          .formatted(places, byTime);
    }
    var known = formerOffsets();
    if (known.isEmpty()) {
      return "the offsets of %s have expired%s, so no worker starts; %s"
          .formatted(places, fate == Fate.EXPIRED ? "" : " or were deleted", byTime);
    }
    return ("the offsets of %s expired or were deleted, so no worker starts; to continue, set the"
            + " former offsets with a fromOffsets request. To start over, which repeats all results,"
            + " use a fromBeginning request. The former offsets are %s%s")
        .formatted(
            places,
            known.entrySet().stream()
                .map(offset -> offset.getKey() + " at " + offset.getValue())
                .collect(Collectors.joining(", ")),
            andMore(lost.size() - known.size()));
  }

  private static String andMore(int count) {
    return count == 0 ? "" : " and " + count + " more";
  }

  /** The first few offsets that a user may want to set again, by partition name. */
  private Map<String, Long> formerOffsets() {
    var known = new LinkedHashMap<String, Long>();
    offsetsWhere(last -> last.fate() == Fate.UNEXPLAINED && last.offset() >= 0).entrySet().stream()
        .limit(MAX_FORMER_OFFSETS)
        .forEach(entry -> known.put(entry.getKey().toString(), entry.getValue().offset()));
    return known;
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

  /** Why the {@link #lost} offsets are missing; empty if there are none. */
  public Optional<Fate> lostFate() {
    return offsets.values().stream()
        .filter(LastOffset::isLost)
        .map(LastOffset::fate)
        .max(Comparator.naturalOrder());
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
    var isSameGroup = isSameGroupIn(poll);
    var isSameAddress = now.id().equals(offsetsId());
    var before =
        source == null
            ? former.offsetsMissingIn(poll)
            : isSameGroup || isSameAddress ? offsets : Map.<Partition, LastOffset>of();
    var ifMissing = isSameGroup && now.cluster() != null ? usage.fateAt(poll) : Fate.DELETED;
    if (lastSource() != null && lastSource().isReplacedBy(now)) {
      ifMissing = Fate.CLUSTER_REPLACED;
    }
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

  private boolean isSameGroupIn(StageObservation poll) {
    return source == null
        || source.cluster() != null
            && source.cluster().equals(poll.origins().clusterId())
            && Objects.equals(name, poll.origins().group());
  }

  private Source lastSource() {
    return source == null ? former.source() : source;
  }

  private String offsetsId() {
    return source == null ? former.offsetsId() : source.id();
  }

  /** A cluster that has given its ID before must give it again. */
  private boolean hasAllOffsets(StageObservation poll) {
    var known = lastSource();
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
        new Expiry(
            usage.usedAt(),
            usage.retention(),
            isStopped ? source : null,
            isDeleted(),
            lostFate().filter(fate -> fate != Fate.EXPIRED).orElse(null),
            formerOffsets().isEmpty() ? null : formerOffsets());
    return latest.hasStartedWorker() && lostFate().isEmpty()
            || !hadOffsets() && !isStopped
            || expiry.equals(Expiry.NONE)
        ? null
        : expiry;
  }
}
