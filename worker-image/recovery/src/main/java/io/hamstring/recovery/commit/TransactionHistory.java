package io.hamstring.recovery.commit;

import static io.hamstring.recovery.client.TransactionAdmin.GROUP_OFFSETS;
import static io.hamstring.recovery.client.TransactionAdmin.UNACKNOWLEDGED;

import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.OffsetSnapshot.Range;
import io.hamstring.recovery.client.TransactionAdmin.GroupOffsets;
import io.hamstring.recovery.client.TransactionAdmin.LeaderEpoch;
import io.hamstring.recovery.commit.TransactionEvidence.State;
import io.hamstring.stage.Partition;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Tracks where the transactions of one transactional ID have written, until their markers are
 * confirmed. The transactions are identified by their first offsets, because a partition's last
 * stable offset is the first offset of its oldest open transaction.
 */
final class TransactionHistory {

  /**
   * The number of committed transactions to remember per partition. Each marker also ends all
   * earlier transactions, so old commits matter only if several markers in a row were lost. That
   * happens only while a stale leader still accepts records.
   */
  private static final int COMMITS_PER_PARTITION = 64;

  /**
   * The least that two outages add to a partition's leader epoch, which grows when the leader is
   * lost and when it returns. It takes two outages to lose a commit marker, accept the next
   * transaction's records, and lose their marker too.
   */
  private static final int EPOCHS_OF_TWO_OUTAGES = 4;

  private final Map<Partition, Deque<Long>> commits = new HashMap<>();
  private Map<Partition, CommittedOffset> committedOffsets = Map.of();
  private Failed failed = Failed.NONE;

  /**
   * The latest commit in each partition, including {@code GROUP_OFFSETS}. The marker of that commit
   * also ends all earlier transactions in the partition.
   */
  private final Map<Partition, LastCommit> lastCommits = new HashMap<>();

  /**
   * The most recently read leader epochs. They are updated only between transactions, and not while
   * a failed transaction is unchecked. They therefore predate that failed transaction.
   */
  private Map<Partition, LeaderEpoch> leaders = Map.of();

  /**
   * For each partition, an upper bound on the offsets of the records whose markers are unconfirmed.
   */
  private final Map<Partition, Long> uncheckedEnds = new HashMap<>();

  /** The partitions with unconfirmed commits that had no leader at the last check. */
  private Set<Partition> offline = Set.of();

  private long round;

  /**
   * The latest commit in a partition.
   *
   * @param leader the leader epoch from before the records were written; null if unknown
   * @param end the offset after the last record; 0 for the group's offsets
   */
  private record LastCommit(long round, LeaderEpoch leader, long end) {}

  /**
   * A transaction that was aborted, or whose commit got no response.
   *
   * @param written the first offset in each partition, or {@code UNACKNOWLEDGED}
   * @param offsets the input offsets that the group coordinator has or may have received
   * @param wasStoppedEarly whether the producer was closed as soon as it lost a connection, so that
   *     the offsets cannot have reached a coordinator that has returned from an outage
   */
  record Failed(
      Map<Partition, Long> written,
      Map<Partition, CommittedOffset> offsets,
      boolean areOffsetsAcknowledged,
      boolean wasStoppedEarly) {

    static final Failed NONE = new Failed(Map.of(), Map.of(), false, false);
  }

  void committed(
      Map<Partition, Long> written,
      Map<Partition, Long> lastOffsets,
      Map<Partition, CommittedOffset> offsets) {
    committedOffsets = offsets;
    uncheckedEnds.clear();
    lastCommits.put(GROUP_OFFSETS, new LastCommit(round, null, 0));
    written.forEach(
        (partition, first) -> {
          var firsts = commits.computeIfAbsent(partition, _ -> new ArrayDeque<>());
          if (!firsts.isEmpty() && firsts.getLast() >= first) {
            // The offsets have gone backward, so the topic was recreated.
            firsts.clear();
          } else if (firsts.size() == COMMITS_PER_PARTITION) {
            firsts.removeFirst();
          }
          firsts.addLast(first);
          lastCommits.put(
              partition,
              new LastCommit(round, leaders.get(partition), lastOffsets.get(partition) + 1));
        });
  }

  void failed(Failed transaction) {
    failed = transaction;
    uncheckedEnds.clear();
  }

  /**
   * Records the leader epochs. Call only between transactions, and not while a failed transaction
   * is unchecked.
   */
  void leadersSeen(Map<Partition, LeaderEpoch> current) {
    leaders = current;
  }

  /** Starts the next periodic check. The age of a commit is measured in these rounds. */
  long nextRound() {
    return ++round;
  }

  /** The partitions without a commit in the last {@code rounds} complete rounds. */
  Set<Partition> quietFor(int rounds) {
    var quiet = new TreeSet<>(lastCommits.keySet());
    quiet.removeIf(partition -> round - lastCommits.get(partition).round <= rounds);
    return quiet;
  }

  /** The partitions with committed records whose markers have not been seen. */
  Set<Partition> unconfirmed() {
    return Set.copyOf(commits.keySet());
  }

  /** Records the result of a check of all partitions. Those that are not listed have no leader. */
  void leadersFoundFor(Set<Partition> withLeader) {
    var others = new HashSet<>(commits.keySet());
    others.removeAll(withLeader);
    offline = Set.copyOf(others);
  }

  Set<Partition> offline() {
    return offline;
  }

  Set<String> topics() {
    return partitions().stream().map(Partition::topic).collect(Collectors.toSet());
  }

  /**
   * Refines the evidence by checking how often the partition's leader has changed.
   *
   * @param current the leader epoch, read after the coordinator completed all transactions; null if
   *     unknown
   */
  TransactionEvidence withLeader(
      Partition partition, TransactionEvidence seen, LeaderEpoch current) {
    if (current == null) {
      return seen;
    }
    var last = lastCommits.get(partition);
    boolean hadAtMostOneOutage =
        last != null
            && last.leader != null
            && last.leader.topicId().equals(current.topicId())
            && current.number() - last.leader.number() < EPOCHS_OF_TWO_OUTAGES;
    return (hadAtMostOneOutage ? seen.withNothingBehindOpenCommits() : seen)
        .withSameLeader(
            last != null && current.equals(last.leader), current.equals(leaders.get(partition)));
  }

  /**
   * Whether {@code read_committed} consumers can read past all records that this producer wrote to
   * the partition. The first call after a transaction remembers the high watermark, and each call
   * compares the last stable offset with that value.
   */
  boolean haveReadersPassed(Partition partition, Range range) {
    return range.end() >= uncheckedEnds.merge(partition, range.highWatermark(), Math::min);
  }

  Failed failed() {
    return failed;
  }

  boolean hasFailed() {
    return !failed.written.isEmpty() || !failed.offsets.isEmpty();
  }

  boolean isEmpty() {
    return commits.isEmpty() && committedOffsets.isEmpty() && !hasFailed();
  }

  /** The partitions with records that may still be open. */
  Set<Partition> partitions() {
    var partitions = new TreeSet<>(commits.keySet());
    partitions.addAll(failed.written.keySet());
    return partitions;
  }

  /** The input partitions with offsets that may still be open. */
  Set<Partition> inputs() {
    var inputs = new TreeSet<>(committedOffsets.keySet());
    inputs.addAll(failed.offsets.keySet());
    return inputs;
  }

  TransactionEvidence evidence(Partition partition, Range range) {
    var committed = State.ENDED;
    for (long first : commits.getOrDefault(partition, new ArrayDeque<>())) {
      if (committed == State.ENDED && first < range.highWatermark()) {
        committed = stateOf(first, range);
      }
    }
    var first = failed.written.get(partition);
    if (first == null) {
      return new TransactionEvidence(committed, State.ENDED, false);
    }
    // Records without an acknowledgement may be in the log beyond the high watermark.
    boolean isInLog = first != UNACKNOWLEDGED && first < range.highWatermark();
    var seen =
        new TransactionEvidence(committed, isInLog ? stateOf(first, range) : State.HIDDEN, isInLog);
    // A new leader reports its high watermark only when it covers the records of earlier leaders.
    var last = lastCommits.get(partition);
    return last != null && last.end == range.highWatermark()
        ? seen.withNothingBehindOpenCommits()
        : seen;
  }

  private static State stateOf(long first, Range range) {
    return range.end() > first ? State.ENDED : range.end() == first ? State.OPEN : State.HIDDEN;
  }

  TransactionEvidence evidence(GroupOffsets group) {
    var seen =
        new TransactionEvidence(
            stateOfCommittedOffsets(group),
            haveFailedOffsetsEnded(group) ? State.ENDED : State.HIDDEN,
            failed.areOffsetsAcknowledged);
    return failed.wasStoppedEarly ? seen.withNothingBehindOpenCommits() : seen;
  }

  /**
   * One marker ends all offsets of a commit, so one partition can prove that it was written.
   * Without the marker, each partition is unstable and shows its previous offset. But a partition
   * is also unstable while a new owner commits, and that owner can have replaced the metadata
   * before.
   */
  private State stateOfCommittedOffsets(GroupOffsets group) {
    var state = State.ENDED;
    for (var entry : committedOffsets.entrySet()) {
      var own = entry.getValue();
      var visible = group.committed().get(entry.getKey());
      if (!group.unstable().contains(entry.getKey())) {
        if (visible != null) {
          return State.ENDED;
        }
      } else if (isAfter(visible, own)) {
        return State.ENDED;
      } else if (isBefore(visible, own)) {
        state = State.OPEN;
      } else if (state == State.ENDED && !visible.metadata().equals(own.metadata())) {
        state = State.HIDDEN;
      }
    }
    return state;
  }

  private static boolean isBefore(CommittedOffset visible, CommittedOffset own) {
    return visible == null
        || isOfEarlierLeader(visible, own)
        || visible.position().offset() < own.position().offset();
  }

  private static boolean isAfter(CommittedOffset visible, CommittedOffset own) {
    return !isBefore(visible, own) && visible.position().offset() > own.position().offset();
  }

  /**
   * Whether the {@code visible} offset has a lower leader epoch than this worker's {@code own}
   * offset. Offsets alone do not show which commit is older, because after a log truncation the
   * older commit has the higher offset.
   */
  private static boolean isOfEarlierLeader(CommittedOffset visible, CommittedOffset own) {
    int epoch = visible.position().leaderEpoch();
    return epoch >= 0 && epoch < own.position().leaderEpoch();
  }

  /**
   * Whether a marker has ended the offset commits of the failed transaction. An offset is stable if
   * no open transaction contains an offset for its partition.
   *
   * <p>If the group coordinator did not acknowledge the offsets, those of all input partitions must
   * be stable. If it did, evidence from one partition is enough, because a single marker ends them
   * all. That partition must have a stable offset, or a committed offset above the failed
   * transaction's. A higher offset comes from a later owner, which can only have started from a
   * stable offset.
   */
  private boolean haveFailedOffsetsEnded(GroupOffsets group) {
    if (!failed.areOffsetsAcknowledged) {
      return failed.offsets.keySet().stream().noneMatch(group.unstable()::contains);
    }
    return failed.offsets.entrySet().stream()
        .anyMatch(
            own ->
                !group.unstable().contains(own.getKey())
                    || isAfter(group.committed().get(own.getKey()), own.getValue()));
  }

  /** Forgets a partition, because all its transactions have ended. */
  void ended(Partition partition) {
    lastCommits.remove(partition);
    if (partition.equals(GROUP_OFFSETS)) {
      committedOffsets = Map.of();
    } else {
      commits.remove(partition);
    }
    failedEnded(partition);
  }

  void failedEnded(Partition partition) {
    if (partition.equals(GROUP_OFFSETS)) {
      failed = new Failed(failed.written, Map.of(), false, false);
    } else if (failed.written.containsKey(partition)) {
      var written = new HashMap<>(failed.written);
      written.remove(partition);
      failed =
          new Failed(
              written, failed.offsets, failed.areOffsetsAcknowledged, failed.wasStoppedEarly);
    }
  }
}
