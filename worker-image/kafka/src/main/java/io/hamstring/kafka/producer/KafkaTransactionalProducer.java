package io.hamstring.kafka.producer;

import io.hamstring.contract.DurationFormat;
import io.hamstring.contract.FailureKind;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.kafka.admin.CurrentBrokers.PartitionCounts;
import io.hamstring.kafka.common.AuthorizationHints;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.kafka.common.KafkaOperation;
import io.hamstring.kafka.common.KafkaTypeConverter;
import io.hamstring.kafka.config.ClientProperties;
import io.hamstring.kafka.config.CommitRetry;
import io.hamstring.kafka.internals.CoordinatorBackOff;
import io.hamstring.kafka.runtime.TimeLimit;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.GroupMembership;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OutputRecordRejectedException;
import io.hamstring.recovery.client.ProducerClient;
import io.hamstring.recovery.client.TransactionAdmin;
import io.hamstring.recovery.client.UnconfirmedCommitException;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Metric;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A transactional Kafka producer. Used by one thread at a time; failed deliveries are reported by
 * the client's own thread.
 */
public final class KafkaTransactionalProducer implements ProducerClient {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaTransactionalProducer.class);

  // The client (4.4.0) splits a batch that is too large for the broker. If the batch holds a large
  // and a small record, it repeats the same split hundreds of times per second until the delivery
  // times out. Normal splitting never needs this many.
  private static final int MAX_BATCH_SPLITS = 20;

  private final Producer<byte[], byte[]> producer;
  private final AuthorizationHints authorizationHints;
  private final Runnable closeMetrics;

  private final CommitRetry commitRetry;
  private final CoordinatorBackOff coordinatorBackOff;
  private final Consumer<Set<Partition>> inputCheck;
  private final UnaryOperator<OutputRecord> routing;
  private final WriteProblems writeProblems;
  private final Metric throttleTime;
  private final NetworkThread networkThread;
  private final Duration closeLimit;

  /**
   * The client enforces the delivery timeout only while its thread runs and has no request to a
   * coordinator pending. Brokers before 4.0 let it repeat one for ever if a partition is gone.
   */
  private final Duration deliveryLimit;

  private final DeliveryWindow deliveryWindow;
  private CommitRetry.Window retries;
  private boolean hasRecords;

  private final Metric batchSplits;
  private double batchSplitsAtBegin;

  /**
   * The first failed delivery of the current transaction. Callbacks of earlier transactions keep
   * their own reference.
   */
  private AtomicReference<FailedDelivery> failedDelivery = new AtomicReference<>();

  private TransactionWrites writes = new TransactionWrites();
  private final KafkaCommitGuard guard;
  private TransactionAdmin transactionAdmin;
  private PartitionCounts partitionCounts;
  private Consumer<OutputRecord> partitionCheck = output -> {};

  /** Why this producer cannot be used again, or null. */
  private String defect;

  public KafkaTransactionalProducer(
      Producer<byte[], byte[]> producer,
      NetworkThread networkThread,
      Timeouts timeouts,
      AuthorizationHints authorizationHints,
      CommitRetry commitRetry,
      Consumer<Set<Partition>> inputCheck,
      UnaryOperator<OutputRecord> routing,
      WriteProblems writeProblems,
      Runnable closeMetrics) {
    this.producer = producer;
    this.networkThread = networkThread;
    this.closeLimit = timeouts.transactionApi();
    this.deliveryLimit = timeouts.message().plus(timeouts.transactionApi());
    this.deliveryWindow = new DeliveryWindow(deliveryLimit);
    this.authorizationHints = authorizationHints;
    this.closeMetrics = closeMetrics;
    this.commitRetry = commitRetry;
    this.coordinatorBackOff = new CoordinatorBackOff(producer);
    this.retries = commitRetry.newWindow();
    this.inputCheck = inputCheck;
    this.routing = routing;
    this.writeProblems = writeProblems;
    this.batchSplits = metric("batch-split-total");
    this.throttleTime = metric("produce-throttle-time-max");
    var closedConnections = metric("connection-close-total");
    this.guard =
        new KafkaCommitGuard(
            producer, () -> ((Number) closedConnections.metricValue()).longValue(), () -> writes);
  }

  /** Lets the recovery core end what this producer leaves open, and checks chosen partitions. */
  public KafkaTransactionalProducer withTransactionAdmin(ClientProperties properties) {
    transactionAdmin =
        new KafkaTransactionAdmin(
            properties, authorizationHints, writeProblems, () -> writes, guard);
    partitionCounts = new PartitionCounts(properties::admin);
    partitionCheck =
        new OutputPartitions(
                topic -> producer.partitionsFor(topic).size(),
                partitionCounts::of,
                OutputPartitions.PROPAGATION_TIME)
            ::require;
    return this;
  }

  @Override
  public Optional<TransactionAdmin> transactionAdmin() {
    return Optional.ofNullable(transactionAdmin);
  }

  private Metric metric(String name) {
    return producer.metrics().values().stream()
        .filter(metric -> metric.metricName().name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void beginTransaction() {
    failedDelivery = new AtomicReference<>();
    writes = new TransactionWrites();
    batchSplitsAtBegin = batchSplits();
    retries = commitRetry.newWindow();
    hasRecords = false;
    deliveryWindow.clear();
    call(KafkaOperation.SEND, producer::beginTransaction);
  }

  @Override
  public void send(OutputRecord output) {
    var record = routing.apply(output);
    hasRecords = true;
    try {
      var produced = toProducerRecord(record);
      partitionCheck.accept(record);
      guard.requireLeader(record);
      writes.sending(record.topic());
      var delivery =
          producer.send(
              produced,
              new DeliveryCallback(record.topic(), record.source(), failedDelivery, writes));
      deliveryWindow.sent(record.size(), delivery);
    } catch (TimeoutException unanswered) {
      throw diagnosed(deliveriesStalled());
    } catch (RuntimeException failure) {
      throw diagnosed(toFailedCall(KafkaOperation.SEND, failure));
    }
  }

  @Override
  public void sendOffsets(
      Map<Partition, CommittedOffset> offsets, GroupMembership groupMembership) {
    if (!groupMembership.isKnown()) {
      // A broker accepts offsets without a member id from any client at any time.
      throw new KafkaCallException(
          FailureKind.COMMIT_REFUSED,
          "cannot commit offsets without a group membership, was " + groupMembership,
          null);
    }
    Runnable send =
        () -> {
          inputCheck.accept(offsets.keySet());
          producer.sendOffsetsToTransaction(
              KafkaTypeConverter.toKafka(offsets),
              (ConsumerGroupMetadata) groupMembership.clientMetadata());
        };
    call(KafkaOperation.SEND_OFFSETS, () -> guard.sendOffsets(() -> retries.run(send)));
  }

  /**
   * Waits for all deliveries first, so that a failed delivery is reported as such. Otherwise {@code
   * commitTransaction} could time out earlier, and it would be unknown whether the transaction was
   * committed.
   */
  @Override
  public void commitTransaction() {
    flush();
    guard.release();
    guard.requireOpen();
    if (hasRecords) {
      writeProblems.recordsDelivered();
      writeProblems.throttledFor((double) throttleTime.metricValue());
    }
    call(KafkaOperation.COMMIT, () -> retries.run(producer::commitTransaction));
    writeProblems.transactionCommitted();
  }

  @Override
  public void flush() {
    call(
        KafkaOperation.SEND,
        () -> {
          if (!TimeLimit.run(deliveryLimit, producer::flush)) {
            throw deliveriesStalled();
          }
        });
    var first = failedDelivery.get();
    if (first != null) {
      guard.requireOpen();
      throw diagnosed(deliveryFailure(first));
    }
  }

  private KafkaCallException deliveriesStalled() {
    defect =
        endOfNetworkThread()
            .orElse(
                "the producer has neither delivered nor failed its records for %s within %s, so it is replaced. This happens if no broker answers, if a topic was recreated with fewer partitions, or if an interceptor blocks"
                    .formatted(writes.unansweredTopics(), DurationFormat.format(deliveryLimit)));
    return new KafkaCallException(FailureKind.TRANSPORT_LOST, defect, null);
  }

  private Optional<String> endOfNetworkThread() {
    return networkThread
        .failure()
        .map(error -> "the producer is replaced, because its network thread has ended: " + error);
  }

  @Override
  public boolean await(Semaphore signal, Duration timeout) {
    try {
      return signal.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private KafkaCallException diagnosed(KafkaCallException failure) {
    if (failure instanceof UnconfirmedCommitException) {
      // No write has failed, and the transaction should end before the leader returns.
      return failure;
    }
    writeProblems.throttledFor((double) throttleTime.metricValue());
    if (failure.kind() == FailureKind.TRANSPORT_LOST) {
      writeProblems.timedOut();
    }
    writeProblems.transactionFailed(failure);
    return failure;
  }

  private void call(KafkaOperation operation, Runnable request) {
    coordinatorBackOff.reset();
    try {
      request.run();
    } catch (RuntimeException failure) {
      var failed = toFailedCall(operation, failure);
      // A failed abort only follows from the failure that was diagnosed before it.
      throw operation == KafkaOperation.ABORT ? failed : diagnosed(failed);
    }
  }

  @Override
  public void abortTransaction() {
    guard.release();
    guard.failure().ifPresent(closed -> defect = closed.getMessage());
    if (defect != null) {
      // The client would first wait for the same records.
      throw new KafkaCallException(FailureKind.PRODUCER_LOST, defect, null);
    }
    call(KafkaOperation.ABORT, producer::abortTransaction);
  }

  @Override
  public void close(Duration timeout) {
    try {
      // Whatever its timeout is, the client waits until its thread has ended.
      if (!TimeLimit.run(closeLimit, () -> producer.close(Duration.ZERO))) {
        LOG.warn(
            "the network thread of the closed producer is still running after {};"
                + " continuing without waiting for the thread",
            DurationFormat.format(closeLimit));
      }
    } catch (RuntimeException failure) {
      LOG.debug("closing the producer", failure);
    } finally {
      guard.close();
      closeMetrics.run();
      Optional.ofNullable(partitionCounts).ifPresent(PartitionCounts::close);
    }
    writes.unansweredTopics().forEach(this::suspectAllPartitions);
  }

  /** Only its answer names the partition of a record. A closed client still has its metadata. */
  private void suspectAllPartitions(String topic) {
    try {
      producer
          .partitionsFor(topic)
          .forEach(found -> writes.mayHaveWritten(new Partition(topic, found.partition())));
    } catch (RuntimeException unknown) {
      LOG.warn(
          "cannot verify that the last transaction completed in topic {}: {}",
          topic,
          unknown.toString());
    }
  }

  /** Reports the failed delivery if there is one, because it is the cause of later failures. */
  private KafkaCallException toFailedCall(KafkaOperation operation, RuntimeException failure) {
    if (guard.failure().isPresent()) {
      return guard.failure().orElseThrow();
    }
    var classified = authorizationHints.toFailedCall(operation, failure);
    var end = endOfNetworkThread();
    if (end.isPresent() && KafkaErrorClassifier.isTimeout(failure)) {
      defect = end.get();
      return new KafkaCallException(classified.kind(), defect, failure);
    }
    var first = failedDelivery.get();
    if (first == null
        || classified.kind() == FailureKind.COMMIT_IN_DOUBT
        || classified.kind() == FailureKind.PRODUCER_LOST) {
      return classified;
    }
    return deliveryFailure(first);
  }

  private KafkaCallException deliveryFailure(FailedDelivery first) {
    var detail = KafkaErrorClassifier.detail(KafkaOperation.SEND, first.cause);
    if (first.isRejected()) {
      return new OutputRecordRejectedException(first.topic, first.source, detail, first.cause);
    }
    if (KafkaErrorClassifier.isTimeout(first.cause)
        && batchSplits() - batchSplitsAtBegin > MAX_BATCH_SPLITS) {
      return new KafkaCallException(
          FailureKind.MISCONFIGURED,
          "max.message.bytes of topic "
              + first.topic
              + " is too small for an output of this stage: "
              + detail,
          first.cause);
    }
    return authorizationHints.toFailedCall(KafkaOperation.SEND, first.cause);
  }

  private double batchSplits() {
    return (double) batchSplits.metricValue();
  }

  /**
   * A record that the client cannot even represent, such as one without a topic, is an error of the
   * stage.
   */
  private ProducerRecord<byte[], byte[]> toProducerRecord(OutputRecord record) {
    try {
      var timestamp = record.timestamp();
      var produced =
          new ProducerRecord<>(
              record.topic(),
              record.partition() == OutputRecord.ANY_PARTITION ? null : record.partition(),
              timestamp < 0 ? null : timestamp,
              record.key(),
              record.value());
      for (var header : record.headers()) {
        produced.headers().add(header.name(), header.value());
      }
      return produced;
    } catch (IllegalArgumentException | NullPointerException invalid) {
      throw new OutputRecordRejectedException(
          record.topic(),
          record.source(),
          "not a valid Kafka record: " + invalid.getMessage(),
          invalid);
    }
  }

  /**
   * Remembers the partitions and the first failed delivery. It is a class because a capturing
   * lambda costs the transaction thread 5 % of its time. It lives until the record is acknowledged,
   * so it holds no reference to the output record.
   */
  private record DeliveryCallback(
      String topic,
      InputRecord source,
      AtomicReference<FailedDelivery> first,
      TransactionWrites writes)
      implements Callback {

    @Override
    public void onCompletion(RecordMetadata metadata, Exception failure) {
      if (failure == null) {
        writes.acknowledged(metadata);
        return;
      }
      writes.failed(metadata, failure);
      if (!KafkaErrorClassifier.isAbortedTransaction(failure)) {
        first.accumulateAndGet(
            new FailedDelivery(topic, source, failure), FailedDelivery::moreRelevant);
      }
    }
  }

  private record FailedDelivery(String topic, InputRecord source, Exception cause) {

    /**
     * Keeps the first failure, unless a later one names the record at fault: if the broker rejects
     * one record, all records of the request fail.
     */
    static FailedDelivery moreRelevant(FailedDelivery first, FailedDelivery later) {
      return first == null || (!first.isRejected() && later.isRejected()) ? later : first;
    }

    boolean isRejected() {
      return KafkaErrorClassifier.kind(KafkaOperation.SEND, cause) == FailureKind.RECORD_REJECTED;
    }
  }
}
