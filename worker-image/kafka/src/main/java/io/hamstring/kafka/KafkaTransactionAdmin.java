package io.hamstring.kafka;

import static io.hamstring.kafka.KafkaOffsetReader.await;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OffsetSnapshot.Range;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends what a producer has left open, with the permissions of a worker. It connects when it is
 * first used.
 */
final class KafkaTransactionAdmin implements TransactionAdmin {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaTransactionAdmin.class);

  private final ClientProperties properties;
  private final AuthorizationHints authorizationHints;
  private final WriteProblems writeProblems;
  private final Supplier<Map<Partition, Long>> written;
  private final Duration callTimeout;
  private Admin admin;

  /** A commit of markers that was interrupted. Anything else would abort its transaction. */
  private CoordinatorRequests.Producer unfinishedCommit;

  KafkaTransactionAdmin(
      ClientProperties properties,
      AuthorizationHints authorizationHints,
      WriteProblems writeProblems,
      Supplier<Map<Partition, Long>> written) {
    this.properties = properties;
    this.authorizationHints = authorizationHints;
    this.writeProblems = writeProblems;
    this.written = written;
    this.callTimeout = properties.worker().timeouts().transactionApi();
  }

  @Override
  public String transactionalId() {
    return properties.incarnation().transactionalId();
  }

  @Override
  public Map<Partition, Long> written() {
    return written.get();
  }

  @Override
  public Outcome awaitOutcome() {
    return write(this::outcome);
  }

  private Outcome outcome() {
    long deadline = System.nanoTime() + callTimeout.toNanos();
    do {
      var state = describe().map(TransactionDescription::state).orElse(TransactionState.UNKNOWN);
      switch (state) {
        case COMPLETE_COMMIT -> {
          return Outcome.COMMITTED;
        }
        case COMPLETE_ABORT -> {
          return Outcome.ABORTED;
        }
        case ONGOING -> {
          // Only once, because an attempt that succeeds erases the outcome.
          try (var requests = connect()) {
            requests.tryInit();
          }
        }
        case PREPARE_COMMIT, PREPARE_ABORT, PREPARE_EPOCH_FENCE -> CoordinatorRequests.backOff();
        default -> {
          return Outcome.UNKNOWN;
        }
      }
    } while (System.nanoTime() - deadline < 0);
    throw new KafkaException("its coordinator has not completed it within " + callTimeout);
  }

  /** Empty if the transactional ID has expired. */
  private Optional<TransactionDescription> describe() {
    var id = transactionalId();
    try {
      return Optional.of(await(admin().describeTransactions(List.of(id)).description(id)));
    } catch (KafkaException failed) {
      if (KafkaErrorClassifier.isUnknownTransactionalId(failed)) {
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
    var limit = timeout == null ? callTimeout : timeout;
    var ranges = call(() -> offsetReader().rangesWithLeader(partitions, limit));
    if (timeout == null && ranges.size() < partitions.size()) {
      writeProblems.timedOut();
    }
    return ranges;
  }

  @Override
  public GroupOffsets groupOffsets(Set<Partition> partitions, Duration timeout) {
    return call(
        () -> offsetReader().groupOffsets(partitions, timeout == null ? callTimeout : timeout));
  }

  @Override
  public void writeMarkers(Set<Partition> partitions, Outcome outcome) {
    var ofTopics = new TreeSet<>(partitions);
    boolean hasGroup = ofTopics.remove(GROUP_OFFSETS);
    write(
        () -> {
          if (describe().isEmpty()) {
            LOG.warn(
                "{} has expired, so it cannot end anything in {}", transactionalId(), ofTopics);
            return null;
          }
          try (var requests = connect()) {
            writeMarkers(requests, ofTopics, hasGroup, outcome == Outcome.COMMITTED);
            if (hasGroup) {
              // A worker cannot see the leader epoch there, so a short gap could go unnoticed.
              writeMarkers(requests, Set.of(), true, outcome == Outcome.COMMITTED);
            }
          }
          LOG.info(
              "repeated the {} marker of {} in {}{}, because it may have been missing",
              outcome == Outcome.COMMITTED ? "commit" : "abort",
              transactionalId(),
              ofTopics,
              hasGroup ? " and the group's offsets" : "");
          return null;
        });
  }

  /** The coordinator skips no marker as long as it sees the same leaders. */
  private void writeMarkers(
      CoordinatorRequests requests, Set<Partition> partitions, boolean hasGroup, boolean commits) {
    var producer = requests.init();
    var leaders = requests.leaderEpochs(partitions);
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
    if (!requests.leaderEpochs(partitions).equals(leaders)) {
      throw new KafkaException("a leader has changed in " + partitions);
    }
  }

  private void finishCommit() {
    var state = describe().map(TransactionDescription::state);
    if (state.equals(Optional.of(TransactionState.ONGOING))) {
      try (var requests = connect()) {
        requests.end(unfinishedCommit, true);
      } catch (KafkaException failed) {
        if (KafkaErrorClassifier.kind(KafkaOperation.END_TRANSACTION, failed)
            != FailureKind.PRODUCER_LOST) {
          throw failed;
        }
      }
    }
    unfinishedCommit = null;
  }

  private CoordinatorRequests connect() {
    var brokers = admin().describeCluster().nodes();
    int id = describe().map(TransactionDescription::coordinatorId).orElse(-1);
    var coordinator =
        await(brokers).stream()
            .filter(broker -> broker.id() == id)
            .findFirst()
            .orElseThrow(() -> new KafkaException("its coordinator is not available"));
    return new CoordinatorRequests(
        new BrokerConnection(
            new AdminClientConfig(properties.admin()),
            coordinator,
            System.nanoTime() + callTimeout.toNanos()),
        transactionalId(),
        properties.worker().timeouts().transaction());
  }

  /** For calls that need replicas in sync. */
  private <T> T write(Supplier<T> request) {
    try {
      return call(request);
    } catch (KafkaCallException failed) {
      if (failed.kind() == FailureKind.TRANSPORT_LOST) {
        writeProblems.timedOut();
      }
      throw failed;
    }
  }

  private <T> T call(Supplier<T> request) {
    try {
      if (unfinishedCommit != null) {
        finishCommit();
      }
      return request.get();
    } catch (RuntimeException failure) {
      // The next attempt gets new metadata, and reads the credentials again.
      disconnect();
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

  @Override
  public void disconnect() {
    if (admin != null) {
      admin.close(Duration.ZERO);
      admin = null;
    }
  }
}
