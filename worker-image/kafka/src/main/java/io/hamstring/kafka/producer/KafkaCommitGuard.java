package io.hamstring.kafka.producer;

import io.hamstring.kafka.runtime.Watchdog;
import io.hamstring.recovery.client.CommitGuard;
import io.hamstring.recovery.client.UnconfirmedCommitException;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches a transaction that takes long, and closes the client if a partition with an unconfirmed
 * commit may have lost its leader. Only closing stops the client from delivering its pending
 * requests as soon as the leader returns. The watch runs on a thread of its own, which starts with
 * the first guarded transaction. All methods are for the thread that uses the producer.
 */
final class KafkaCommitGuard implements CommitGuard {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaCommitGuard.class);

  /** Much shorter than a broker's restart. Most transactions end before the first check. */
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final Producer<?, ?> producer;
  private final LongSupplier lostConnections;
  private final Supplier<TransactionWrites> writes;
  private final Watchdog<UnconfirmedCommitException> watchdog =
      new Watchdog<>("hamstring-commit-guard", INTERVAL, this::closeClient);

  private Set<Partition> unconfirmed = Set.of();
  private Set<Partition> offline = Set.of();

  KafkaCommitGuard(
      Producer<?, ?> producer, LongSupplier lostConnections, Supplier<TransactionWrites> writes) {
    this.producer = producer;
    this.lostConnections = lostConnections;
    this.writes = writes;
  }

  @Override
  public long lostConnections() {
    return lostConnections.getAsLong();
  }

  @Override
  public void protect(Set<Partition> unconfirmedPartitions, Set<Partition> offlinePartitions) {
    release();
    unconfirmed = unconfirmedPartitions;
    offline = offlinePartitions;
    // The client's metadata does not include the partition for the group's offsets.
    long lostBefore = lostConnections();
    watchdog.watch(
        () ->
            lostConnections() == lostBefore
                ? Optional.empty()
                : Optional.of(UnconfirmedCommitException.connectionLost()));
  }

  /**
   * Runs the client's call for offsets, and interrupts it if the guard closes the client. A closed
   * client would wait for the response to a request in flight until its timeout.
   */
  void sendOffsets(Runnable call) {
    watchdog.runInterruptibly(call);
    if (unconfirmed.isEmpty()) {
      watchdog.release();
    } else {
      var watched = unconfirmed;
      var transaction = writes.get();
      watchdog.watch(() -> checkLeaders(watched, transaction));
    }
    requireOpen();
  }

  /** Refuses a record that could reach a partition that is known to have no leader. */
  void requireLeader(OutputRecord record) {
    if (offline.isEmpty()) {
      return;
    }
    var reachable =
        offline.stream()
            .filter(partition -> partition.topic().equals(record.topic()))
            .filter(
                partition ->
                    record.partition() == OutputRecord.ANY_PARTITION
                        || record.partition() == partition.number())
            .collect(Collectors.toSet());
    if (!reachable.isEmpty()) {
      throw UnconfirmedCommitException.offline(reachable);
    }
  }

  /** Ends the watch. Afterwards, {@link #failure} no longer changes. */
  void release() {
    watchdog.release();
    unconfirmed = Set.of();
    offline = Set.of();
  }

  /** Why the guard has closed the client, if it has. */
  Optional<UnconfirmedCommitException> failure() {
    return watchdog.alarm();
  }

  /** Throws {@link #failure}, if there is one. */
  void requireOpen() {
    if (failure().isPresent()) {
      throw failure().orElseThrow();
    }
  }

  void close() {
    watchdog.close();
  }

  /**
   * Finds the unconfirmed partitions for which the client's cached metadata shows no leader. A
   * partition that has already acknowledged records is left out, because only a commit can still
   * help there.
   */
  private Optional<UnconfirmedCommitException> checkLeaders(
      Set<Partition> watched, TransactionWrites transaction) {
    var partitions = new HashSet<Partition>();
    for (var topic : transaction.topics()) {
      try {
        producer.partitionsFor(topic).stream()
            .filter(found -> found.leader() == null || found.leader().isEmpty())
            .forEach(found -> partitions.add(new Partition(topic, found.partition())));
      } catch (KafkaException unknown) {
        LOG.debug("the producer has no metadata for topic {}", topic, unknown);
      }
    }
    partitions.retainAll(watched);
    partitions.removeAll(transaction.lastOffsets().keySet());
    return partitions.isEmpty()
        ? Optional.empty()
        : Optional.of(UnconfirmedCommitException.offline(partitions));
  }

  private void closeClient(UnconfirmedCommitException reason) {
    LOG.info("replacing the producer, because {}", reason.getMessage());
    producer.close(Duration.ZERO);
  }
}
