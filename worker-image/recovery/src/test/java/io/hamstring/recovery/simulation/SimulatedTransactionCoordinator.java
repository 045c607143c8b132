package io.hamstring.recovery.simulation;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.recovery.client.TransactionAdmin.Outcome;
import io.hamstring.recovery.partition.ChangelogUpdate;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The transaction coordinator with the committed output records and offsets. */
final class SimulatedTransactionCoordinator {

  private final Map<String, OngoingTransaction> byId = new TreeMap<>();
  private final Map<String, Integer> epochs = new TreeMap<>();
  private final Map<Partition, CommittedOffset> offsets = new TreeMap<>();
  private final List<OutputRecord> outputs = new ArrayList<>();
  private final Map<Partition, Long> committedAt = new TreeMap<>();

  private final CommitInvariants commitInvariants;
  final Map<Partition, SimulatedChangelog> changelogs = new TreeMap<>();
  final SimulatedOutputLogs logs = new SimulatedOutputLogs();
  final SimulatedReleases releases = new SimulatedReleases();

  /** How the last transaction of each ID has ended, until the ID is fenced. */
  private final Map<String, Outcome> outcomes = new TreeMap<>();

  final ReadableOutputs readable;

  SimulatedTransactionCoordinator(CommitInvariants commitInvariants, SimulatedTopics topics) {
    this.readable = new ReadableOutputs(topics);
    this.commitInvariants = commitInvariants;
  }

  private static final class OngoingTransaction {
    final List<OutputRecord> records = new ArrayList<>();
    final Map<Partition, CommittedOffset> offsets = new TreeMap<>();
    long since;
  }

  /** Registers a new producer. The open transaction of the previous one is aborted. */
  int init(String id) {
    int epoch = abortAndFence(id);
    outcomes.remove(id);
    return epoch;
  }

  private int abortAndFence(String id) {
    if (byId.containsKey(id)) {
      end(id, false);
    }
    return epochs.merge(id, 1, Integer::sum);
  }

  Outcome awaitOutcome(String id) {
    if (byId.containsKey(id)) {
      abortAndFence(id);
    }
    return outcomes.getOrDefault(id, Outcome.UNKNOWN);
  }

  private void end(String id, boolean commits) {
    byId.remove(id);
    outcomes.put(id, commits ? Outcome.COMMITTED : Outcome.ABORTED);
    logs.endTransaction(id, commits);
    readable.endTransaction(id, commits);
  }

  boolean isCurrent(String id, int epoch) {
    return epochs.getOrDefault(id, 0) == epoch;
  }

  private OngoingTransaction ongoing(String id, int epoch) {
    if (!isCurrent(id, epoch)) {
      throw new KafkaCallException(FailureKind.PRODUCER_LOST, id + " was fenced", null);
    }
    var ongoingTransaction = byId.get(id);
    if (ongoingTransaction == null) {
      throw new KafkaCallException(FailureKind.PRODUCER_LOST, id + " has no transaction", null);
    }
    return ongoingTransaction;
  }

  void begin(String id, int epoch, long now) {
    if (byId.containsKey(id) && isCurrent(id, epoch)) {
      throw new IllegalStateException(
          id + " begins a second transaction before the first one has ended");
    }
    if (isCurrent(id, epoch)) {
      byId.put(id, new OngoingTransaction());
      byId.get(id).since = now;
    }
  }

  /** Returns the offset of the record. */
  long send(String id, int epoch, Partition partition, OutputRecord record) {
    var transaction = ongoing(id, epoch);
    if (record.source() instanceof ChangelogUpdate.WholePartition) {
      logs.withMarkerOffsets.add(partition);
      return logs.append(id, partition, Set.of(), changelog(partition).append(record));
    }
    transaction.records.add(record);
    readable.send(id, record);
    return logs.append(id, partition, Set.of(), () -> outputs.add(record));
  }

  SimulatedChangelog changelog(Partition partition) {
    return changelogs.computeIfAbsent(
        partition, same -> new SimulatedChangelog(() -> logs.end(partition)));
  }

  void offsets(String id, int epoch, Map<Partition, CommittedOffset> added) {
    var transaction = ongoing(id, epoch);
    var copy = Map.copyOf(added);
    transaction.offsets.putAll(copy);
    logs.append(
        id,
        TransactionAdmin.GROUP_OFFSETS,
        copy.keySet(),
        () -> {
          offsets.putAll(copy);
          copy.keySet().forEach(partition -> committedAt.put(partition, transaction.since));
        });
  }

  void commit(String id, int epoch) {
    var done = ongoing(id, epoch);
    commitInvariants.checkCommit(done.records, done.offsets, offsets);
    end(id, true);
  }

  void expireOffsets(long committedUntil) {
    offsets
        .keySet()
        .removeIf(partition -> committedAt.getOrDefault(partition, 0L) <= committedUntil);
  }

  /** Handles a commit that may arrive too late. */
  void commitIfOpen(String id, int epoch) {
    if (isCurrent(id, epoch) && byId.containsKey(id)) {
      commit(id, epoch);
    }
  }

  void abort(String id, int epoch) {
    ongoing(id, epoch);
    end(id, false);
  }

  /** Aborts transactions that timed out and fences their producers. */
  void expire(long now, long timeout) {
    var late = new HashSet<String>();
    byId.forEach(
        (id, ongoingTransaction) -> {
          if (now - ongoingTransaction.since > timeout) {
            late.add(id);
          }
        });
    late.forEach(this::abortAndFence);
  }

  /** Partitions whose offsets are part of an open transaction. */
  Set<Partition> pending() {
    return logs.unstable();
  }

  Map<Partition, CommittedOffset> committed() {
    return offsets;
  }

  List<OutputRecord> outputs() {
    return outputs;
  }
}
