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

  private long round;

  /**
   * The latest commit in a partition.
   *
   * @param leader the leader epoch from before the records were written; null if unknown
   */
  private record LastCommit(long round, LeaderEpoch leader) {}

  /**
   * A transaction that was aborted, or whose commit got no response.
   *
   * @param written the first offset in each partition, or {@code UNACKNOWLEDGED}
   * @param offsets the input offsets that the group coordinator has or may have received
   */
  record Failed(
      Map<Partition, Long> written,
      Map<Partition, CommittedOffset> offsets,
      boolean areOffsetsAcknowledged) {

    static final Failed NONE = new Failed(Map.of(), Map.of(), false);
  }

  void committed(Map<Partition, Long> written, Map<Partition, CommittedOffset> offsets) {
    committedOffsets = offsets;
    uncheckedEnds.clear();
    lastCommits.put(GROUP_OFFSETS, new LastCommit(round, null));
    written.forEach(
        (partition, first) -> {
          var firsts = commits.computeIfAbsent(partition, any -> new ArrayDeque<>());
          if (!firsts.isEmpty() && firsts.getLast() >= first) {
            // The offsets have gone backward, so the topic was recreated.
            firsts.clear();
          } else if (firsts.size() == COMMITS_PER_PARTITION) {
            firsts.removeFirst();
          }
          firsts.addLast(first);
          lastCommits.put(partition, new LastCommit(round, leaders.get(partition)));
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

  Set<String> topics() {
    return partitions().stream().map(Partition::topic).collect(Collectors.toSet());
  }

  /**
   * Refines the evidence by checking whether the partition has kept its leader.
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
    return seen.withSameLeader(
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
    return new TransactionEvidence(
        committed, isInLog ? stateOf(first, range) : State.HIDDEN, isInLog);
  }

  private static State stateOf(long first, Range range) {
    return range.end() > first ? State.ENDED : range.end() == first ? State.OPEN : State.HIDDEN;
  }

  TransactionEvidence evidence(GroupOffsets group) {
    boolean isCommitOpen =
        committedOffsets.entrySet().stream()
            .anyMatch(
                own ->
                    group.unstable().contains(own.getKey())
                        && isBefore(group.committed().get(own.getKey()), own.getValue()));
    return new TransactionEvidence(
        isCommitOpen ? State.OPEN : State.ENDED,
        haveFailedOffsetsEnded(group) ? State.ENDED : State.HIDDEN,
        failed.areOffsetsAcknowledged);
  }

  private static boolean isBefore(CommittedOffset visible, CommittedOffset own) {
    return visible == null
        || isOfEarlierLeader(visible, own)
        || visible.position().offset() < own.position().offset()
        || (visible.position().offset() == own.position().offset()
            && !visible.metadata().equals(own.metadata()));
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
            own -> {
              var visible = group.committed().get(own.getKey());
              return !group.unstable().contains(own.getKey())
                  || (visible != null
                      && !isOfEarlierLeader(visible, own.getValue())
                      && visible.position().offset() > own.getValue().position().offset());
            });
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
      failed = new Failed(failed.written, Map.of(), false);
    } else if (failed.written.containsKey(partition)) {
      var written = new HashMap<>(failed.written);
      written.remove(partition);
      failed = new Failed(written, failed.offsets, failed.areOffsetsAcknowledged);
    }
  }
}
