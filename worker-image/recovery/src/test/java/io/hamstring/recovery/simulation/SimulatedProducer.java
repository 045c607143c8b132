package io.hamstring.recovery.simulation;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OutputRecordRejectedException;
import io.hamstring.recovery.client.ProducerClient;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.recovery.simulation.ResponseTimes.Request;
import io.hamstring.recovery.simulation.SimulatedKafka.CommitFault;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;

/** A transactional producer. */
final class SimulatedProducer implements ProducerClient {

  /** The timeouts {@code message} and {@code transactionApi} together. */
  private static final Duration SEND_LIMIT = Duration.ofSeconds(35);

  private static final String STALLED = "a send has not returned";

  private final SimulatedClientFactory client;
  private final SimulatedKafka kafka;
  private final String id;
  private final int epoch;
  private final Map<Partition, Long> firstOffsets = new HashMap<>();
  private final Map<Partition, Long> lastOffsets = new HashMap<>();
  private final SimulatedCommitGuard guard;
  private boolean commitInDoubt;
  private boolean isStalled;
  private long bytes;
  private long start;
  private KafkaCallException undelivered;

  SimulatedProducer(SimulatedClientFactory client, int epoch) {
    this.client = client;
    this.kafka = client.kafka;
    this.id = client.incarnation().transactionalId();
    this.epoch = epoch;
    this.guard = new SimulatedCommitGuard(kafka.connections());
  }

  @Override
  public void beginTransaction() {
    CommitInvariants.check(
        !commitInDoubt, "a producer with an unknown commit result is used again");
    CommitInvariants.check(!isStalled, "a producer whose send has not returned is used again");
    bytes = 0;
    firstOffsets.clear();
    lastOffsets.clear();
    guard.release();
    start = kafka.now();
    undelivered = null;
    kafka.transactions.begin(id, epoch, kafka.now());
  }

  @Override
  public void send(OutputRecord record) {
    client.call();
    if (!kafka.topics.has(record.topic())) {
      undelivered =
          first(
              new KafkaCallException(
                  FailureKind.TOPIC_MISSING, "no topic " + record.topic(), null));
      return;
    }
    if (kafka.deniedTopics.contains(record.topic())) {
      undelivered =
          first(
              new KafkaCallException(
                  FailureKind.NOT_AUTHORIZED, "denied: " + record.topic(), null));
      return;
    }
    if (kafka.rejects(record)) {
      undelivered =
          first(
              new OutputRecordRejectedException(
                  record.topic(), record.source(), "the record is too large for its topic", null));
    }
    bytes += record.size();
    var partition = new Partition(record.topic(), Math.max(0, record.partition()));
    guard.sendingTo(partition);
    if (kafka.transactions.logs.withoutLeader.contains(partition)) {
      firstOffsets.putIfAbsent(partition, TransactionAdmin.UNACKNOWLEDGED);
      undelivered = first(timedOut());
      return;
    }
    if (client.takeStalledSend()) {
      throw stall(partition, record);
    }
    long offset = kafka.transactions.send(id, epoch, partition, record);
    if (kafka.connections().losesNextAcknowledgement) {
      kafka.connections().losesNextAcknowledgement = false;
      firstOffsets.putIfAbsent(partition, TransactionAdmin.UNACKNOWLEDGED);
      undelivered = first(timedOut());
      return;
    }
    lastOffsets.put(partition, offset);
    firstOffsets.merge(
        partition,
        offset,
        (first, later) -> first == TransactionAdmin.UNACKNOWLEDGED ? later : first);
  }

  /** The client never answers, so the record may be in any partition of its topic, or in none. */
  private KafkaCallException stall(Partition partition, OutputRecord record) {
    if (kafka.random.nextBoolean()) {
      kafka.transactions.send(id, epoch, partition, record);
    }
    isStalled = true;
    var topics = new HashSet<>(Set.of(record.topic()));
    firstOffsets.keySet().forEach(written -> topics.add(written.topic()));
    kafka
        .topics
        .partitions(topics)
        .forEach(unknown -> firstOffsets.putIfAbsent(unknown, TransactionAdmin.UNACKNOWLEDGED));
    for (long end = kafka.now() + SEND_LIMIT.toNanos(); kafka.now() < end; ) {
      kafka.advanceTime(Duration.ofMillis(100));
      kafka.runOtherActivity();
    }
    return new KafkaCallException(FailureKind.TRANSPORT_LOST, STALLED, null);
  }

  private static KafkaCallException timedOut() {
    return new KafkaCallException(FailureKind.TRANSPORT_LOST, "the delivery timed out", null);
  }

  private KafkaCallException first(KafkaCallException failure) {
    return undelivered == null ? failure : undelivered;
  }

  @Override
  public void sendOffsets(
      Map<Partition, CommittedOffset> offsets, GroupMembership groupMembership) {
    client.call();
    if (!groupMembership.isKnown()) {
      throw new KafkaCallException(FailureKind.COMMIT_REFUSED, "offsets need a membership", null);
    }
    guard.sendingOffsets();
    if (!kafka.transactions.isCurrent(id, epoch)) {
      throw new KafkaCallException(FailureKind.PRODUCER_LOST, id + " was fenced", null);
    }
    if (kafka.transactions.logs.withoutLeader.contains(TransactionAdmin.GROUP_OFFSETS)) {
      throw timedOut();
    }
    client.group().check(groupMembership, offsets.keySet());
    kafka.transactions.offsets(id, epoch, offsets);
  }

  @Override
  public void commitTransaction() {
    client.awaitResponse(Request.COMMIT);
    awaitQuota();
    kafka.runOtherActivity();
    var fault = kafka.takeCommitFault();
    if (undelivered != null && kafka.transactions.isCurrent(id, epoch)) {
      throw undelivered;
    }
    if (fault == CommitFault.NONE && !client.losesCommitResponse()) {
      kafka.transactions.commit(id, epoch);
      return;
    }
    // The request is processed and only the answer is lost; or it arrives late, or never.
    switch (fault == CommitFault.NONE ? randomFault() : fault) {
      case ANSWER_IS_LOST -> kafka.transactions.commitIfOpen(id, epoch);
      case REQUEST_IS_LATE -> kafka.arriveLater(() -> kafka.transactions.commitIfOpen(id, epoch));
      default -> {}
    }
    commitInDoubt = true;
    throw new KafkaCallException(FailureKind.COMMIT_IN_DOUBT, "the commit was not answered", null);
  }

  private CommitFault randomFault() {
    return CommitFault.values()[kafka.random.nextInt(3)];
  }

  @Override
  public void abortTransaction() {
    CommitInvariants.check(
        !commitInDoubt, "a transaction is aborted although its commit was not answered");
    kafka.runOtherActivity();
    if (isStalled) {
      throw new KafkaCallException(FailureKind.PRODUCER_LOST, STALLED, null);
    }
    if (client.isCutOff()) {
      throw new KafkaCallException(FailureKind.PRODUCER_LOST, "the abort was not answered", null);
    }
    kafka.transactions.abort(id, epoch);
  }

  @Override
  public Optional<TransactionAdmin> transactionAdmin() {
    return Optional.of(new SimulatedTransactionAdmin(client, id, firstOffsets, lastOffsets, guard));
  }

  @Override
  public void flush() {}

  @Override
  public boolean await(Semaphore signal, Duration timeout) {
    return false;
  }

  @Override
  public void close(Duration timeout) {
    // The coordinator keeps the transaction open.
  }

  private void awaitQuota() {
    long millis = kafka.writeQuota == 0 ? 0 : bytes * 1_000 / kafka.writeQuota;

    while (kafka.now() - start < kafka.commitLatency.plusMillis(millis).toNanos()) {
      if (kafka.now() - start > Duration.ofSeconds(20).toNanos()) {
        throw timedOut();
      }
      kafka.advanceTime(Duration.ofMillis(10));
      kafka.runOtherActivity();
    }
  }
}
