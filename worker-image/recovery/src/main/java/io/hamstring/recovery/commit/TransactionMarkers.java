package io.hamstring.recovery.commit;

import static io.hamstring.recovery.client.TransactionAdmin.GROUP_OFFSETS;
import static io.hamstring.recovery.client.TransactionAdmin.UNACKNOWLEDGED;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OffsetSnapshot.Range;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.recovery.client.TransactionAdmin.Outcome;
import io.hamstring.recovery.commit.TransactionEvidence.Action;
import io.hamstring.recovery.commit.TransactionEvidence.State;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Makes sure that transactions have ended in their partitions. Kafka 4.3 and 4.4 skip the marker of
 * a partition without a leader, and still complete the transaction. The producer's next marker then
 * decides about those records too, so a commit would make aborted records visible. Used by the
 * producer thread only, except for {@link #obstacle}.
 */
final class TransactionMarkers {

  /** A check without a failure must not hold up the next transaction for long. */
  private static final Duration QUICK_CHECK = Duration.ofSeconds(1);

  private TransactionAdmin admin;
  private TransactionHistory history = new TransactionHistory();

  /** The failed transaction, until the producer can say where it has written. */
  private Failure failure;

  private Outcome outcome = Outcome.ABORTED;
  private boolean isFenced;
  private volatile String obstacle;

  /**
   * @param mayBeCommitted whether the coordinator may have accepted a commit
   */
  record Failure(
      Map<Partition, CommittedOffset> offsets,
      boolean areOffsetsAcknowledged,
      boolean mayBeCommitted) {}

  /** Follows a new producer. Nothing can be done for a transactional ID after it is replaced. */
  void producerOpened(Optional<TransactionAdmin> next) {
    if (admin != null && next.filter(this::hasSameId).isEmpty()) {
      history = new TransactionHistory();
    }
    disconnect();
    admin = next.orElse(null);
    isFenced = false;
  }

  private boolean hasSameId(TransactionAdmin other) {
    return other.transactionalId().equals(admin.transactionalId());
  }

  void committed(Map<Partition, CommittedOffset> offsets) {
    if (admin != null) {
      history.committed(admin.written(), offsets);
    }
  }

  void failed(Failure transaction) {
    failure = admin == null ? null : transaction;
  }

  /** Whether {@link #end} has to succeed before the next transaction. */
  boolean isDue() {
    return failure != null || history.hasFailed() || isFenced;
  }

  /** Whether a new producer is needed, because markers were written in the name of the last one. */
  boolean hasFencedProducer() {
    return isFenced;
  }

  /** Why the worker cannot end a transaction, with the remedy. Safe to call from any thread. */
  Optional<String> obstacle() {
    return Optional.ofNullable(obstacle);
  }

  /**
   * Ends the failed transaction in all its partitions, and committed ones where that is needed.
   *
   * @param isProducerClosed if not, the failed transaction was aborted
   * @throws KafkaCallException if the failed transaction may still be open somewhere
   */
  void end(boolean isProducerClosed) {
    if (failure != null) {
      learnOutcome();
    }
    if (isProducerClosed && history.hasFailed() && !isFenced) {
      admin.fence();
      isFenced = true;
    }
    check(isProducerClosed, null);
  }

  /** Writes the markers that committed transactions are seen to lack. */
  void checkCommits() {
    check(false, QUICK_CHECK);
  }

  private void learnOutcome() {
    var written = admin.written();
    if (!written.isEmpty() || !failure.offsets.isEmpty()) {
      // The markers of an ordinary abort are written when this returns.
      var atCoordinator = admin.awaitOutcome();
      // A commit is sent only after all records were acknowledged.
      boolean isInDoubt = failure.mayBeCommitted && !written.containsValue(UNACKNOWLEDGED);
      outcome = isInDoubt ? atCoordinator : Outcome.ABORTED;
      history.failed(
          new TransactionHistory.Failed(written, failure.offsets, failure.areOffsetsAcknowledged));
    }
    failure = null;
  }

  private void check(boolean isLastChance, Duration timeout) {
    if (history.isEmpty()) {
      return;
    }
    var ranges = admin.ranges(history.partitions(), timeout);
    var evidence = new TreeMap<Partition, TransactionEvidence>();
    ranges.forEach(
        (partition, range) -> evidence.put(partition, history.evidence(partition, range)));
    if (!history.inputs().isEmpty()) {
      evidence.put(GROUP_OFFSETS, history.evidence(admin.groupOffsets(history.inputs(), timeout)));
    }
    var actions = new TreeMap<Action, Set<Partition>>();
    evidence.forEach(
        (partition, seen) -> {
          var action = seen.action(outcome, isLastChance);
          actions.computeIfAbsent(action, any -> new TreeSet<>()).add(partition);
          if (action == Action.NONE && seen.commits() == State.ENDED) {
            forget(partition);
          }
        });
    writeMarkers(actions.get(Action.COMMIT), Outcome.COMMITTED);
    writeMarkers(actions.get(Action.ABORT), Outcome.ABORTED);
    if (actions.containsKey(Action.WAIT)) {
      var partition = actions.get(Action.WAIT).iterator().next();
      obstacle = describe(partition, evidence.get(partition), ranges.get(partition));
      throw new KafkaCallException(FailureKind.TRANSPORT_LOST, obstacle, null);
    }
    obstacle = null;
    if (history.hasFailed()) {
      throw new KafkaCallException(
          FailureKind.TRANSPORT_LOST,
          "the last transaction cannot end in partitions without a leader: "
              + new TreeSet<>(history.failed().written().keySet()),
          null);
    }
  }

  private void writeMarkers(Set<Partition> partitions, Outcome marker) {
    if (partitions != null) {
      isFenced = true;
      admin.writeMarkers(partitions, marker);
      partitions.forEach(this::forget);
    }
  }

  private void forget(Partition partition) {
    if (partition.equals(GROUP_OFFSETS)) {
      history.offsetsEnded();
    } else {
      history.ended(partition);
    }
  }

  /**
   * @param range null for the group's offsets
   */
  private String describe(Partition partition, TransactionEvidence seen, Range range) {
    var id = admin.transactionalId();
    var place = range == null ? partition.topic() : partition + " at offset " + range.end();
    var remedy = "follow TransactionMarkerMissing in the runbook";
    if (seen.commits() == State.OPEN && outcome == Outcome.ABORTED) {
      return "Kafka has lost the markers of a committed and then an aborted transaction of %s in %s, and one marker would end both; %s"
          .formatted(id, place, remedy);
    }
    if (seen.failed() == State.OPEN || seen.commits() == State.OPEN) {
      return "Kafka has lost the marker of a transaction of %s in %s, and no longer knows whether it was committed; %s"
          .formatted(id, place, remedy);
    }
    return "an open transaction in %s hides whether the last one of %s has ended there; the worker continues when it ends. If it outlasts its timeout, %s"
        .formatted(place, id, remedy);
  }

  void disconnect() {
    if (admin != null) {
      admin.disconnect();
    }
  }
}
