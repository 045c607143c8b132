package io.hamstring.kafka.producer;

import static io.hamstring.kafka.admin.KafkaOffsetReader.await;

import io.hamstring.contract.FailureKind;
import io.hamstring.kafka.admin.AdminClients;
import io.hamstring.kafka.admin.KafkaOffsetReader;
import io.hamstring.kafka.admin.LeaderWaits;
import io.hamstring.kafka.common.AuthorizationHints;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaOperation;
import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.kafka.internals.BrokerConnection;
import io.hamstring.kafka.internals.CoordinatorRequests;
import io.hamstring.kafka.internals.Linkage;
import io.hamstring.recovery.client.CommitGuard;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OffsetSnapshot.Range;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes the transactions that a producer has left open, using only a worker's permissions.
 * Connects on first use.
 */
final class KafkaTransactionAdmin implements TransactionAdmin {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaTransactionAdmin.class);
  private static final Duration OUTCOME_INTERVAL = Duration.ofMillis(10);

  private final ClientProperties properties;
  private final AuthorizationHints authorizationHints;
  private final WriteProblems writeProblems;
  private final Supplier<TransactionWrites> writes;
  private final CommitGuard guard;
  private final Duration callTimeout;
  private final LeaderWaits leaderWaits = new LeaderWaits();
  private Admin admin;
  private BrokerConnection coordinator;
  private boolean hasLostConnection;

  /**
   * The producer whose empty transaction in {@link #writeMarkers} was interrupted before its commit
   * completed, or null. The next call completes that commit first, because any other request would
   * abort the transaction.
   */
  private CoordinatorRequests.Producer unfinishedCommit;

  KafkaTransactionAdmin(
      ClientProperties properties,
      AuthorizationHints authorizationHints,
      WriteProblems writeProblems,
      Supplier<TransactionWrites> writes,
      CommitGuard guard) {
    this.properties = properties;
    this.authorizationHints = authorizationHints;
    this.writeProblems = writeProblems;
    this.writes = writes;
    this.guard = guard;
    this.callTimeout = properties.worker().timeouts().transactionApi();
  }

  @Override
  public String transactionalId() {
    return properties.incarnation().transactionalId();
  }

  @Override
  public Map<Partition, Long> written() {
    return writes.get().firstOffsets();
  }

  @Override
  public Map<Partition, Long> lastOffsets() {
    return writes.get().lastOffsets();
  }

  @Override
  public CommitGuard guard() {
    return guard;
  }

  @Override
  public BrokerKind askOneBroker(Duration timeout) {
    return call(timeout, limit -> new BrokerReleases(admin(), properties).askOne(limit));
  }

  @Override
  public boolean areAllBrokersOlder(Set<Partition> partitions) {
    return call(null, _ -> new BrokerReleases(admin(), properties).areAllOlder(partitions));
  }

  @Override
  public Map<Partition, LeaderEpoch> leaderEpochs(Set<String> topics, Duration timeout) {
    if (whyNoMarkers().isPresent()) {
      return Map.of();
    }
    var stage = properties.worker().stage();
    var all = new HashSet<>(topics);
    all.addAll(stage.outputTopics(_ -> true));
    Optional.ofNullable(stage.onPoison().deadLetterTopic()).ifPresent(all::add);
    return call(timeout, limit -> connect(limit).leaderEpochs(all));
  }

  @Override
  public Optional<String> whyNoMarkers() {
    return Linkage.problem();
  }

  @Override
  public Outcome awaitOutcome() {
    return write(this::outcome);
  }

  private Outcome outcome() {
    long deadline = System.nanoTime() + callTimeout.toNanos();
    do {
      switch (state()) {
        case COMPLETE_COMMIT -> {
          return Outcome.COMMITTED;
        }
        case COMPLETE_ABORT -> {
          return Outcome.ABORTED;
        }
        case ONGOING -> {
          // Abort the transaction with a single InitProducerId request. Read the state before
          // sending another: once the transaction is complete, that request would succeed, and the
          // coordinator would forget whether the transaction was committed or aborted. If the
          // request is not supported, Kafka aborts the transaction at its timeout.
          if (whyNoMarkers().isEmpty()) {
            connect(callTimeout).tryInit();
          }
        }
        case PREPARE_COMMIT, PREPARE_ABORT, PREPARE_EPOCH_FENCE -> {
          // The markers are being written.
        }
        default -> {
          return Outcome.UNKNOWN;
        }
      }
      LockSupport.parkNanos(OUTCOME_INTERVAL.toNanos());
    } while (System.nanoTime() - deadline < 0);
    throw new KafkaException("its coordinator has not completed it within " + callTimeout);
  }

  private TransactionState state() {
    return describe(callTimeout)
        .map(TransactionDescription::state)
        .orElse(TransactionState.UNKNOWN);
  }

  /**
   * Describes the transaction. Empty if the transactional ID has expired, or the brokers do not
   * support the request.
   */
  private Optional<TransactionDescription> describe(Duration timeout) {
    var id = transactionalId();
    var options = new DescribeTransactionsOptions().timeoutMs((int) timeout.toMillis());
    try {
      return Optional.of(await(admin().describeTransactions(List.of(id), options).description(id)));
    } catch (KafkaException failed) {
      if (KafkaErrorClassifier.isUnknownTransactionalId(failed)
          || KafkaErrorClassifier.isUnsupported(failed)) {
        return Optional.empty();
      }
      throw failed;
    }
  }

  @Override
  public void fence() {
    write(() -> await(admin().fenceProducers(List.of(transactionalId())).all()));
  }

  @Override
  public Map<Partition, Range> ranges(Set<Partition> partitions, Duration timeout) {
    if (timeout != null) {
      return call(
          timeout, limit -> offsetReader().rangesWithLeader(partitions, limit, leaderWaits));
    }
    var ranges = write(() -> offsetReader().rangesWithLeader(partitions, callTimeout));
    if (ranges.size() < partitions.size()) {
      writeProblems.timedOut();
    }
    return ranges;
  }

  @Override
  public GroupOffsets groupOffsets(Set<Partition> partitions, Duration timeout) {
    return call(timeout, limit -> offsetReader().groupOffsets(partitions, limit));
  }

  @Override
  public void writeMarkers(Set<Partition> partitions, Outcome outcome) {
    var ofTopics = new TreeSet<>(partitions);
    boolean hasGroup = ofTopics.remove(GROUP_OFFSETS);
    write(
        () -> {
          var requests = connect(callTimeout);
          writeMarkers(requests, ofTopics, hasGroup, outcome == Outcome.COMMITTED);
          if (hasGroup) {
            // The coordinator can skip a marker while a partition has no leader. For
            // __consumer_offsets, a worker cannot see the leader epoch, and so could miss a brief
            // loss of the leader. Write that marker a second time as a precaution.
            writeMarkers(requests, Set.of(), true, outcome == Outcome.COMMITTED);
          }
          LOG.info(
              "rewrote the possibly missing {} marker of transactional ID {} for partitions {}{}",
              outcome == Outcome.COMMITTED ? "commit" : "abort",
              transactionalId(),
              ofTopics,
              hasGroup ? " and the group's offsets" : "");
          return null;
        });
  }

  /**
   * Writes markers to the partitions by committing or aborting an empty transaction. Fails if a
   * leader changed in the meantime, because the coordinator may then have skipped a marker.
   */
  private void writeMarkers(
      CoordinatorRequests requests, Set<Partition> partitions, boolean hasGroup, boolean commits) {
    var producer = requests.init();
    var leaders = requests.requireLeaders(partitions);
    if (leaders.isEmpty() && !hasGroup) {
      return;
    }
    if (hasGroup) {
      requests.requireGroupCoordinator(group());
    }
    unfinishedCommit = commits ? producer : null;
    if (!leaders.isEmpty()) {
      requests.addPartitions(producer, leaders.keySet());
    }
    if (hasGroup) {
      requests.addGroup(producer, group());
    }
    requests.end(producer, commits);
    unfinishedCommit = null;
    requests.init();
    if (hasGroup) {
      requests.requireGroupCoordinator(group());
    }
    if (!requests.requireLeaders(partitions).equals(leaders)) {
      throw new KafkaException("a leader has changed in " + partitions);
    }
  }

  private void finishCommit() {
    var state = state();
    if (state == TransactionState.ONGOING || state == TransactionState.UNKNOWN) {
      try {
        connect(callTimeout).end(unfinishedCommit, true);
      } catch (KafkaException failed) {
        if (KafkaErrorClassifier.kind(KafkaOperation.END_TRANSACTION, failed)
            != FailureKind.PRODUCER_LOST) {
          throw failed;
        }
      }
    }
    unfinishedCommit = null;
  }

  /**
   * Connects to the transaction coordinator. The connection is reused while the coordinator is
   * unchanged, because a login can be slow.
   */
  private CoordinatorRequests connect(Duration timeout) {
    int id =
        describe(timeout)
            .map(TransactionDescription::coordinatorId)
            .orElseGet(() -> findCoordinator(timeout));
    if (coordinator == null || !coordinator.reaches(id, timeout)) {
      closeCoordinator();
      coordinator = connection(broker -> broker.id() == id, timeout);
    }
    coordinator.restartTimeout(callTimeout);
    return requestsTo(coordinator);
  }

  private int findCoordinator(Duration timeout) {
    try (var any = connection(_ -> true, timeout)) {
      return requestsTo(any).findCoordinator();
    }
  }

  private BrokerConnection connection(Predicate<Node> isWanted, Duration timeout) {
    var options = new DescribeClusterOptions().timeoutMs((int) timeout.toMillis());
    var broker =
        await(admin().describeCluster(options).nodes()).stream()
            .filter(isWanted)
            .findFirst()
            .orElseThrow(() -> new KafkaException("its coordinator is not available"));
    return new BrokerConnection(properties.admin(), broker, timeout);
  }

  private CoordinatorRequests requestsTo(BrokerConnection broker) {
    return broker.requestsFor(transactionalId(), properties.worker().timeouts().transaction());
  }

  /** Runs a request that requires in-sync replicas, and checks for missing replicas if it fails. */
  private <T> T write(Supplier<T> request) {
    try {
      return call(null, _ -> request.get());
    } catch (KafkaCallException failed) {
      if (failed.kind() == FailureKind.TRANSPORT_LOST) {
        writeProblems.timedOut();
      }
      throw failed;
    }
  }

  /**
   * Runs a request and classifies its failure.
   *
   * @param timeout the call's own short timeout, or null for a call that the worker cannot continue
   *     without, which uses the default timeout
   */
  private <T> T call(Duration timeout, Function<Duration, T> request) {
    try {
      if (timeout == null && hasLostConnection) {
        hasLostConnection = false;
        properties.loginSpeed().measure(properties);
      }
      if (unfinishedCommit != null) {
        finishCommit();
      }
      if (timeout != null) {
        return request.apply(timeout);
      }
      // A transaction can be waiting for this request, so it gets the retries of a commit.
      var response = new AtomicReference<T>();
      properties.commitRetry().newWindow().run(() -> response.set(request.apply(callTimeout)));
      return response.get();
    } catch (LinkageError unsupported) {
      Linkage.failed(unsupported);
      throw new KafkaCallException(
          FailureKind.TRANSPORT_LOST, whyNoMarkers().orElseThrow(), unsupported);
    } catch (RuntimeException failure) {
      closeCoordinator();
      // Keep the admin client if a call with its own short timeout has timed out, so that a slow
      // login can complete for the next call.
      if (timeout == null || !KafkaErrorClassifier.isTimeout(failure)) {
        // The next attempt gets new metadata, and reads the credentials again.
        disconnect();
        hasLostConnection = timeout == null;
      }
      throw authorizationHints.toFailedCall(KafkaOperation.END_TRANSACTION, failure);
    }
  }

  private String group() {
    return properties.worker().stage().group();
  }

  private KafkaOffsetReader offsetReader() {
    return new KafkaOffsetReader(admin(), group(), List.of());
  }

  private Admin admin() {
    if (admin == null) {
      admin = Admin.create(properties.admin());
    }
    return admin;
  }

  private void closeCoordinator() {
    if (coordinator != null) {
      coordinator.close();
      coordinator = null;
    }
  }

  @Override
  public void disconnect() {
    closeCoordinator();
    if (admin != null) {
      AdminClients.close(admin);
      admin = null;
    }
  }
}
