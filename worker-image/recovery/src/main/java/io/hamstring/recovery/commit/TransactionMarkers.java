package io.hamstring.recovery.commit;

import static io.hamstring.recovery.client.TransactionAdmin.GROUP_OFFSETS;
import static io.hamstring.recovery.client.TransactionAdmin.UNACKNOWLEDGED;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.AdaptiveTimeout;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OffsetSnapshot.Range;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.recovery.client.TransactionAdmin.BrokerKind;
import io.hamstring.recovery.client.TransactionAdmin.Outcome;
import io.hamstring.recovery.client.UnconfirmedCommitException;
import io.hamstring.recovery.commit.TransactionEvidence.Action;
import io.hamstring.recovery.commit.TransactionEvidence.State;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Ensures that each transaction's commit or abort marker reaches all its partitions. Kafka 4.3 and
 * 4.4 skip the marker of a partition without a leader, and still complete the transaction
 * (KAFKA-20734). The producer's next marker then applies to those records too, so a commit would
 * make aborted records visible, and an abort would hide committed ones. Used by the producer thread
 * only, except for {@link #obstacle} and {@link #isWriting}.
 *
 * <p>No marker was lost if all brokers are older than 4.3, or if the partition has the same leader
 * epoch as before the write. Both epochs are read from the transaction coordinator's broker,
 * because that broker skips a marker based on its own metadata.
 */
final class TransactionMarkers {

  /** The timeout for routine checks, which must not delay the next transaction for long. */
  private static final Duration QUICK_CHECK = Duration.ofSeconds(1);

  /**
   * The upper limit for the timeout of routine checks. The timeout grows from {@link #QUICK_CHECK}
   * to this value while the brokers are slow.
   */
  private static final Duration SLOW_CHECK = Duration.ofSeconds(16);

  /** The time between two calls of {@link #checkCommits}. */
  static final Duration ROUND = Duration.ofSeconds(5);

  /**
   * How many {@link #ROUND} intervals to wait before checking a commit's markers. Kafka
   * acknowledges a commit before it writes the markers.
   */
  private static final int ROUNDS_FOR_MARKERS = 2;

  private static final int ROUNDS_BETWEEN_LEADERS = 12;

  private final AdaptiveTimeout leadersTimeout = new AdaptiveTimeout(QUICK_CHECK, SLOW_CHECK);
  private final AdaptiveTimeout markersTimeout = new AdaptiveTimeout(QUICK_CHECK, SLOW_CHECK);

  private TransactionAdmin admin;

  /**
   * The kind of Kafka release that the brokers run, as determined by {@link #askBrokers}. It
   * decides if the worker has to check for lost markers. Null until a broker has responded.
   */
  private BrokerKind brokers;

  /**
   * The topics covered by the last {@link #noteLeaders} call. Null if that call failed or none was
   * made yet, in which case the next periodic check makes the call.
   */
  private Set<String> notedTopics;

  private volatile boolean isWriting;

  private TransactionHistory history = new TransactionHistory();

  /** The failed transaction, kept until the partitions that it wrote to are known. */
  private Failure failure;

  private Outcome outcome = Outcome.ABORTED;
  private boolean isFenced;
  private volatile String obstacle;

  /** The producer's count of lost connections when its commits were last checked. */
  private long checkedConnections;

  /** The offline partitions that the last transaction needed. No other begins without them. */
  private final Set<Partition> awaited = new HashSet<>();

  /**
   * A transaction that was aborted, or whose commit got no response.
   *
   * @param mayBeCommitted whether the coordinator may have accepted a commit
   */
  record Failure(
      Map<Partition, CommittedOffset> offsets,
      boolean areOffsetsAcknowledged,
      boolean mayBeCommitted,
      KafkaCallException cause) {

    Optional<UnconfirmedCommitException> ofGuard() {
      return cause instanceof UnconfirmedCommitException stopped
          ? Optional.of(stopped)
          : Optional.empty();
    }
  }

  /**
   * Switches to a new producer. If the transactional ID has changed, the old ID's history is
   * dropped, because its transactions can no longer be repaired.
   */
  void producerOpened(Optional<TransactionAdmin> next) {
    if (admin != null && next.filter(this::hasSameId).isEmpty()) {
      history = new TransactionHistory();
    }
    if (history.isEmpty() && !isFenced) {
      brokers = null;
    }
    disconnect();
    admin = next.orElse(null);
    isFenced = false;
    checkedConnections = 0;
  }

  private boolean hasSameId(TransactionAdmin other) {
    return other.transactionalId().equals(admin.transactionalId());
  }

  /**
   * Does what has to precede the next transaction. After a lost connection, this includes checking
   * the earlier commits, because a broker may have failed and returned since.
   *
   * @return whether a lost connection was checked, so that the noted leaders may be outdated
   * @throws KafkaCallException if the transaction must not begin
   */
  boolean prepareTransaction() {
    long lost = brokers == BrokerKind.AFFECTED ? admin.guard().lostConnections() : 0;
    boolean isSuspicious = lost > checkedConnections && !history.isEmpty();
    if (isDue()) {
      end(false);
    } else if (isSuspicious) {
      settle(false);
    }
    checkedConnections = lost;
    return isSuspicious;
  }

  /** Protects the unconfirmed commits from the transaction that has just begun. */
  void transactionBegun() {
    if (brokers == BrokerKind.AFFECTED && !history.isEmpty()) {
      admin.guard().protect(history.unconfirmed(), history.offline());
    }
  }

  void committed(Map<Partition, CommittedOffset> offsets) {
    if (admin != null) {
      history.committed(admin.written(), admin.lastOffsets(), offsets);
    }
  }

  void failed(Failure transaction) {
    failure = admin == null ? null : transaction;
    transaction.ofGuard().ifPresent(stopped -> awaited.addAll(stopped.offlinePartitions()));
  }

  /** Whether {@link #end} has to succeed before the next transaction. */
  boolean isDue() {
    return failure != null
        || history.hasFailed()
        || !history.offline().isEmpty()
        || isFenced
        || obstacle != null;
  }

  /**
   * Whether a new producer is required, because checking or writing markers fenced the last one.
   */
  boolean hasFencedProducer() {
    return isFenced;
  }

  /** Why the worker cannot end a transaction, with the remedy. Safe to call from any thread. */
  Optional<String> obstacle() {
    return Optional.ofNullable(obstacle);
  }

  /**
   * Whether the worker is writing missing markers, which it does with a transaction of its own.
   * That transaction must not be left to time out, because its abort would also abort committed
   * records.
   */
  boolean isWriting() {
    return isWriting;
  }

  /**
   * Records the leader epochs before records are written. A failure does no harm, because an
   * unknown leader counts as changed.
   *
   * @param timeout null for the default timeout
   */
  void noteLeaders(Duration timeout) {
    if (admin == null || isDue()) {
      return;
    }
    var topics = new HashSet<>(history.topics());
    Optional.ofNullable(notedTopics).ifPresent(topics::addAll);
    notedTopics = null;
    if (askBrokers(timeout) == BrokerKind.AFFECTED) {
      history.leadersSeen(admin.leaderEpochs(topics, timeout));
    }
    notedTopics = topics;
  }

  /**
   * Classifies the brokers. {@code AFFECTED} is kept once seen, because a downgrade does not
   * restore lost markers.
   */
  private BrokerKind askBrokers(Duration timeout) {
    if (brokers != BrokerKind.AFFECTED) {
      brokers = admin.askOneBroker(timeout);
    }
    return brokers;
  }

  /**
   * Writes the markers that are missing from older commits. Partitions with steady traffic require
   * no check, because the next commit writes a marker.
   */
  void checkCommits() {
    if (admin == null) {
      return;
    }
    long round = history.nextRound();
    if (brokers != BrokerKind.OTHER && lacksMarker(history.quietFor(ROUNDS_FOR_MARKERS))) {
      settle(false);
    }
    if (round % ROUNDS_BETWEEN_LEADERS == 0
        || notedTopics == null
        || !notedTopics.containsAll(history.topics())) {
      within(leadersTimeout, this::noteLeaders);
    }
  }

  private static void within(AdaptiveTimeout timeout, Consumer<Duration> check) {
    try {
      check.accept(timeout.get());
      timeout.answered();
    } catch (KafkaCallException failed) {
      timeout.timedOut();
      throw failed;
    }
  }

  private boolean lacksMarker(Set<Partition> quiet) {
    var ofTopics = new TreeSet<>(quiet);
    boolean hasGroup = ofTopics.remove(GROUP_OFFSETS);
    var evidence = new TreeMap<Partition, TransactionEvidence>();
    if (!quiet.isEmpty()) {
      within(
          markersTimeout,
          limit -> evidence.putAll(evidence(ranges(ofTopics, limit), hasGroup, limit)));
    }
    forgetEnded(evidence);
    // Only a new owner's commit could resolve a doubt about the group's offsets.
    return evidence.values().stream().anyMatch(seen -> seen.commits() == State.OPEN)
        || (evidence.containsKey(GROUP_OFFSETS) && evidence.get(GROUP_OFFSETS).isHidden());
  }

  /**
   * Writes the missing markers of the failed transaction and, where required, of earlier committed
   * transactions.
   *
   * @param isProducerClosed whether the producer is closed. A producer that is still open must
   *     already have aborted the failed transaction.
   * @throws KafkaCallException if the failed transaction may still be open somewhere
   */
  void end(boolean isProducerClosed) {
    if (failure != null && failure.offsets.isEmpty() && admin.written().isEmpty()) {
      failure = null;
    }
    if (isDue() || (isProducerClosed && !history.isEmpty())) {
      settle(isProducerClosed);
    }
  }

  private void settle(boolean isProducerClosed) {
    if (askBrokers(null) != BrokerKind.OTHER) {
      if (failure != null) {
        learnOutcome();
      }
      // Wait until the coordinator has sent its markers. Broker releases and leader epochs can rule
      // out a lost marker only if they are read after that.
      awaitCompletion(isProducerClosed);
      if (mayLoseMarkers()) {
        check(isProducerClosed);
        return;
      }
    }
    history = new TransactionHistory();
    awaited.clear();
    failure = null;
    obstacle = null;
  }

  private boolean mayLoseMarkers() {
    return brokers == BrokerKind.AFFECTED || !admin.areAllBrokersOlder(history.partitions());
  }

  private void learnOutcome() {
    var written = admin.written();
    history.failed(
        new TransactionHistory.Failed(
            written,
            failure.offsets,
            failure.areOffsetsAcknowledged,
            failure.ofGuard().filter(UnconfirmedCommitException::isConnectionLost).isPresent()));
    // The producer sends a commit only after all records were acknowledged. A transaction with an
    // unacknowledged record therefore cannot have been committed.
    if (!failure.mayBeCommitted || written.containsValue(UNACKNOWLEDGED)) {
      outcome = Outcome.ABORTED;
    } else {
      outcome = mayLoseMarkers() ? admin.awaitOutcome() : Outcome.UNKNOWN;
    }
    failure = null;
  }

  /**
   * Waits until the coordinator has completed the last transaction. Fences the producer if the
   * outcome is unknown, or if the producer was closed after a failed transaction. Fencing also
   * waits for the completion, and makes the brokers reject the producer's delayed requests.
   */
  private void awaitCompletion(boolean isProducerClosed) {
    if ((isProducerClosed && history.hasFailed()) || admin.awaitOutcome() == Outcome.UNKNOWN) {
      isFenced = true;
      admin.fence();
    }
  }

  private Map<Partition, Range> ranges(Set<Partition> partitions, Duration timeout) {
    return partitions.isEmpty() ? Map.of() : admin.ranges(partitions, timeout);
  }

  private Map<Partition, TransactionEvidence> evidence(
      Map<Partition, Range> ranges, boolean withGroup, Duration timeout) {
    var evidence = new TreeMap<Partition, TransactionEvidence>();
    ranges.forEach(
        (partition, range) -> evidence.put(partition, history.evidence(partition, range)));
    if (withGroup && !history.inputs().isEmpty()) {
      evidence.put(GROUP_OFFSETS, history.evidence(admin.groupOffsets(history.inputs(), timeout)));
    }
    return evidence;
  }

  /**
   * Updates {@code evidence} for the partitions whose offsets do not show whether this producer's
   * transactions have ended. If the worker can write markers, it checks how often the leader has
   * changed. Otherwise it checks whether the last stable offset has passed the producer's records.
   */
  private void resolveHidden(
      Map<Partition, TransactionEvidence> evidence, Map<Partition, Range> ranges) {
    var hidden =
        ranges.keySet().stream().filter(partition -> evidence.get(partition).isHidden()).toList();
    if (admin.whyNoMarkers().isPresent()) {
      hidden.stream()
          .filter(partition -> history.haveReadersPassed(partition, ranges.get(partition)))
          .forEach(
              partition ->
                  evidence.put(
                      partition, new TransactionEvidence(State.ENDED, State.ENDED, false)));
    } else if (!hidden.isEmpty()) {
      var leaders = admin.leaderEpochs(history.topics(), null);
      hidden.forEach(
          partition ->
              evidence.put(
                  partition,
                  history.withLeader(partition, evidence.get(partition), leaders.get(partition))));
    }
  }

  private void forgetEnded(Map<Partition, TransactionEvidence> evidence) {
    evidence.forEach(
        (partition, seen) -> {
          if (seen.failed() == State.ENDED && seen.commits() == State.ENDED) {
            history.ended(partition);
          } else if (seen.failed() == State.ENDED) {
            history.failedEnded(partition);
          }
        });
  }

  private void check(boolean isLastChance) {
    var ranges = ranges(history.partitions(), null);
    var evidence = evidence(ranges, true, null);
    history.leadersFoundFor(ranges.keySet());
    resolveHidden(evidence, ranges);
    forgetEnded(evidence);
    var actions = new TreeMap<Action, Set<Partition>>();
    evidence.forEach(
        (partition, seen) -> {
          var action = seen.action(outcome, isLastChance || admin.whyNoMarkers().isEmpty());
          boolean isPossible = action == Action.NONE || admin.whyNoMarkers().isEmpty();
          actions
              .computeIfAbsent(isPossible ? action : Action.WAIT, _ -> new TreeSet<>())
              .add(partition);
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
    awaited.retainAll(history.offline());
    if (!awaited.isEmpty()) {
      throw UnconfirmedCommitException.offline(awaited);
    }
  }

  private void writeMarkers(Set<Partition> partitions, Outcome marker) {
    if (partitions != null) {
      isFenced = true;
      isWriting = true;
      try {
        admin.writeMarkers(partitions, marker);
      } finally {
        isWriting = false;
      }
      partitions.forEach(history::ended);
    }
  }

  /**
   * Explains why a transaction cannot be ended, with the remedy.
   *
   * @param range null for the group's offsets
   */
  private String describe(Partition partition, TransactionEvidence seen, Range range) {
    var id = admin.transactionalId();
    var place = range == null ? partition.topic() : partition + " at offset " + range.end();
    var remedy = "follow TransactionMarkerMissing in the runbook";
    if (admin.whyNoMarkers().isPresent()) {
      return "a transaction of %s may still be open in %s. If it outlasts its timeout, %s. The worker cannot end it, because %s"
          .formatted(id, place, remedy, admin.whyNoMarkers().orElseThrow());
    }
    if (seen.commits() == State.OPEN && outcome == Outcome.ABORTED) {
      return "Kafka has lost the markers of a committed and %s an aborted transaction of %s in %s, and one marker would end both; %s"
          .formatted(seen.isAcknowledged() ? "then" : "possibly", id, place, remedy);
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
