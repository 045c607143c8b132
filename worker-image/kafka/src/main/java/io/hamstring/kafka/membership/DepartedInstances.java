package io.hamstring.kafka.membership;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fences the producers of application instances that have left the group. This aborts their open
 * transactions, which block newly assigned partitions. Only the library uses this class; in a
 * pipeline, the operator fences workers. Never blocks on the brokers. Thread-safe.
 */
public final class DepartedInstances {

  private static final Logger LOG = LoggerFactory.getLogger("io.hamstring.worker.recovery");

  /**
   * The delay before the first search for instances that have left the group. It gives a previous
   * owner that is still running time to complete its last commit.
   */
  private static final Duration FIRST_SEARCH_DELAY = Duration.ofMillis(300);

  private static final Duration SEARCH_INTERVAL = Duration.ofSeconds(2);

  /**
   * Extra time for Kafka to abort an expired transaction. Brokers check for them every 10 seconds.
   */
  private static final Duration EXPIRY_DELAY = Duration.ofSeconds(20);

  private final String group;
  private final Duration transactionTimeout;

  /**
   * The period during which partitions are currently blocked, or null if none is. If two threads
   * race to update this field, a search or a log message is merely repeated.
   */
  private volatile Wait current;

  /**
   * A period during which new partitions are blocked by an open transaction.
   *
   * @param since the start of the period, from {@link System#nanoTime}
   * @param nextSearchAt when to search for departed instances again, on the same clock
   * @param problem null until the period has outlasted the transaction timeout
   */
  private record Wait(
      Set<Partition> partitions,
      long since,
      long nextSearchAt,
      boolean isLogged,
      WorkerProblem problem) {}

  public DepartedInstances(String group, Duration transactionTimeout) {
    this.group = group;
    this.transactionTimeout = transactionTimeout;
  }

  /**
   * Reports the newly assigned partitions whose offsets are still unstable. The set may be empty.
   */
  public void partitionsWait(String memberId, Set<Partition> partitions, Admin admin) {
    long now = System.nanoTime();
    var wait = current;
    if (partitions.isEmpty()) {
      current = null;
    } else if (wait == null || partitions.stream().noneMatch(wait.partitions::contains)) {
      current = new Wait(partitions, now, now + FIRST_SEARCH_DELAY.toNanos(), false, null);
    } else if (now - wait.nextSearchAt >= 0) {
      if (!wait.isLogged) {
        LOG.info(
            "partitions {} are blocked by the previous owner's open transaction; the"
                + " transaction is aborted immediately if that instance has left the group, and"
                + " otherwise by Kafka at the transaction timeout of {} seconds",
            partitions,
            transactionTimeout.toSeconds());
      }
      var problem =
          wait.problem == null
              ? problemAfter(Duration.ofNanos(now - wait.since), partitions)
              : wait.problem;
      current = new Wait(partitions, wait.since, now + SEARCH_INTERVAL.toNanos(), true, problem);
      fenceDeparted(admin, described -> isCurrent(described, memberId, partitions));
    }
  }

  /**
   * Returns the problem to report for partitions that an open transaction has blocked for {@code
   * waited}. Returns null until the transaction timeout and {@link #EXPIRY_DELAY} have passed,
   * because Kafka may still abort the transaction itself.
   */
  private WorkerProblem problemAfter(Duration waited, Set<Partition> partitions) {
    if (waited.compareTo(transactionTimeout.plus(EXPIRY_DELAY)) <= 0) {
      return null;
    }
    var detail =
        "%s cannot start, because a transaction with their offsets has outlasted its timeout; Kafka may have lost its marker in __consumer_offsets, so follow OffsetsNotStable in the runbook"
            .formatted(partitions);
    LOG.warn(detail);
    return new WorkerProblem(
        WorkerProblem.Kind.TRANSACTION_NOT_ENDED, detail, Instant.now().minus(waited));
  }

  public Optional<WorkerProblem> problem() {
    return Optional.ofNullable(current).map(Wait::problem);
  }

  /**
   * Fences instances that have an open transaction but are not group members. The members are read
   * after the transactions, so that a member that joins in between is not fenced.
   */
  private void fenceDeparted(Admin admin, Predicate<ConsumerGroupDescription> isCurrent) {
    var open = new ListTransactionsOptions().filterStates(List.of(TransactionState.ONGOING));
    admin
        .listTransactions(open)
        .all()
        .toCompletionStage()
        .thenCompose(
            transactions ->
                admin
                    .describeConsumerGroups(List.of(group))
                    .describedGroups()
                    .get(group)
                    .toCompletionStage()
                    .thenApply(
                        described ->
                            isCurrent.test(described)
                                ? departed(idsOf(transactions), membersOf(described))
                                : List.<String>of()))
        .whenComplete(
            (departed, failure) -> {
              if (failure == null) {
                departed.forEach(id -> admin.fenceProducers(List.of(id)));
              } else {
                LOG.debug("searching for instances that have left the group", failure);
              }
            });
  }

  /**
   * Whether the group description is up to date, meaning that it shows this member with its new
   * partitions. A stale coordinator's description must not be used, because it omits members that
   * joined recently.
   */
  static boolean isCurrent(
      ConsumerGroupDescription group, String memberId, Set<Partition> newPartitions) {
    var expected = KafkaTypeConverter.toKafka(newPartitions);
    return group.members().stream()
        .filter(member -> member.consumerId().equals(memberId))
        .anyMatch(member -> member.assignment().topicPartitions().containsAll(expected));
  }

  /** The transactional IDs that belong to this group, but to none of its members. */
  List<String> departed(Collection<String> transactionalIds, Set<String> memberInstanceIds) {
    return transactionalIds.stream()
        .flatMap(id -> Incarnation.ofTransactionalId(id).stream())
        .filter(instance -> InstanceFolder.belongsTo(instance.pod(), group))
        .filter(instance -> !memberInstanceIds.contains(instance.instanceId()))
        .map(Incarnation::transactionalId)
        .toList();
  }

  private static List<String> idsOf(Collection<TransactionListing> transactions) {
    return transactions.stream().map(TransactionListing::transactionalId).toList();
  }

  private static Set<String> membersOf(ConsumerGroupDescription group) {
    return group.members().stream()
        .flatMap(member -> member.groupInstanceId().stream())
        .collect(Collectors.toSet());
  }
}
