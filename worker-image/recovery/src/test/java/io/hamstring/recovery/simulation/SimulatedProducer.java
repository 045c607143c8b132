package io.hamstring.recovery.simulation;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OutputRecordRejectedException;
import io.hamstring.recovery.client.ProducerClient;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Map;

/** A transactional producer. */
final class SimulatedProducer implements ProducerClient {

  private final SimulatedClientFactory client;
  private final SimulatedKafka kafka;
  private final String id;
  private final int epoch;
  private boolean commitInDoubt;
  private long bytes;
  private long start;
  private KafkaCallException undelivered;

  SimulatedProducer(SimulatedClientFactory client, int epoch) {
    this.client = client;
    this.kafka = client.kafka;
    this.id = client.incarnation().transactionalId();
    this.epoch = epoch;
  }

  @Override
  public void beginTransaction() {
    CommitInvariants.check(
        !commitInDoubt, "a producer with an unknown commit result is used again");
    bytes = 0;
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
    if (kafka.rejects(record)) {
      undelivered =
          first(
              new OutputRecordRejectedException(
                  record.topic(), record.source(), "the record is too large for its topic", null));
    }
    bytes += record.size();
    kafka.transactions.send(id, epoch, record);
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
    if (!kafka.transactions.isCurrent(id, epoch)) {
      throw new KafkaCallException(FailureKind.PRODUCER_LOST, id + " was fenced", null);
    }
    kafka.group.check(groupMembership, offsets.keySet());
    kafka.transactions.offsets(id, epoch, offsets);
  }

  @Override
  public void commitTransaction() {
    awaitQuota();
    kafka.runOtherActivity();
    if (undelivered != null && kafka.transactions.isCurrent(id, epoch)) {
      throw undelivered;
    }
    if (!client.losesCommitResponse()) {
      kafka.transactions.commit(id, epoch);
      return;
    }
    // The request is processed and only the answer is lost; or it arrives late, or never.
    switch (kafka.random.nextInt(3)) {
      case 0 -> kafka.transactions.commitIfOpen(id, epoch);
      case 1 -> kafka.arriveLater(() -> kafka.transactions.commitIfOpen(id, epoch));
      default -> {}
    }
    commitInDoubt = true;
    throw new KafkaCallException(FailureKind.COMMIT_IN_DOUBT, "the commit was not answered", null);
  }

  @Override
  public void abortTransaction() {
    CommitInvariants.check(
        !commitInDoubt, "a transaction is aborted although its commit was not answered");
    kafka.runOtherActivity();
    if (client.isCutOff()) {
      throw new KafkaCallException(FailureKind.PRODUCER_LOST, "the abort was not answered", null);
    }
    kafka.transactions.abort(id, epoch);
  }

  @Override
  public void close(Duration timeout) {
    // The coordinator keeps the transaction open.
  }

  private void awaitQuota() {
    long millis = kafka.writeQuota == 0 ? 0 : bytes * 1_000 / kafka.writeQuota;

    while (kafka.now() - start < kafka.commitLatency.plusMillis(millis).toNanos()) {
      if (kafka.now() - start > Duration.ofSeconds(20).toNanos()) {
        throw new KafkaCallException(FailureKind.TRANSPORT_LOST, "the delivery timed out", null);
      }
      kafka.advanceTime(Duration.ofMillis(10));
      kafka.runOtherActivity();
    }
  }
}
