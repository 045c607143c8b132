package io.hamstring.kafka;

import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddOffsetsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * The requests of a transaction without records, to the broker that coordinates it. Kafka's
 * producer cannot add a partition to a transaction without writing to it. The protocol can, in the
 * versions that all brokers since 2.8 accept, and with the producer's own permissions.
 */
record CoordinatorRequests(
    BrokerConnection coordinator, String transactionalId, Duration transactionTimeout)
    implements AutoCloseable {

  private static final int TRANSACTION_VERSION = 3;
  private static final int INIT_VERSION = 4;
  private static final int METADATA_VERSION = 9;
  private static final int FIND_COORDINATOR_VERSION = 3;
  private static final Duration RETRY_BACK_OFF = Duration.ofMillis(5);

  /** A producer ID with its epoch. */
  record Producer(long id, short epoch) {}

  /**
   * Fences earlier producers. If a transaction is not complete, the result is empty, and the
   * coordinator aborts the transaction unless it is being committed.
   */
  Optional<Producer> tryInit() {
    var request =
        new InitProducerIdRequestData()
            .setTransactionalId(transactionalId)
            .setTransactionTimeoutMs((int) transactionTimeout.toMillis());
    var response = coordinator.send(request, INIT_VERSION, InitProducerIdResponseData.class);
    return isAccepted(response.errorCode())
        ? Optional.of(new Producer(response.producerId(), response.producerEpoch()))
        : Optional.empty();
  }

  /** Waits until the last transaction is complete, and fences its producer. */
  Producer init() {
    var producer = tryInit();
    while (producer.isEmpty()) {
      backOff();
      producer = tryInit();
    }
    return producer.get();
  }

  void addPartitions(Producer producer, Set<Partition> partitions) {
    var request =
        new AddPartitionsToTxnRequestData()
            .setV3AndBelowTransactionalId(transactionalId)
            .setV3AndBelowProducerId(producer.id)
            .setV3AndBelowProducerEpoch(producer.epoch);
    var topics = request.v3AndBelowTopics();
    for (var partition : partitions) {
      if (topics.find(partition.topic()) == null) {
        topics.add(new AddPartitionsToTxnTopic().setName(partition.topic()));
      }
      topics.find(partition.topic()).partitions().add(partition.number());
    }
    repeat(
        () ->
            coordinator
                .send(request, TRANSACTION_VERSION, AddPartitionsToTxnResponseData.class)
                .resultsByTopicV3AndBelow()
                .stream()
                .flatMap(topic -> topic.resultsByPartition().stream())
                .map(partition -> partition.partitionErrorCode())
                .filter(code -> code != Errors.NONE.code())
                .filter(code -> code != Errors.OPERATION_NOT_ATTEMPTED.code())
                .findFirst()
                .orElse(Errors.NONE.code()));
  }

  void addGroup(Producer producer, String group) {
    var request =
        new AddOffsetsToTxnRequestData()
            .setTransactionalId(transactionalId)
            .setProducerId(producer.id)
            .setProducerEpoch(producer.epoch)
            .setGroupId(group);
    repeat(
        () ->
            coordinator
                .send(request, TRANSACTION_VERSION, AddOffsetsToTxnResponseData.class)
                .errorCode());
  }

  void end(Producer producer, boolean commits) {
    var request =
        new EndTxnRequestData()
            .setTransactionalId(transactionalId)
            .setProducerId(producer.id)
            .setProducerEpoch(producer.epoch)
            .setCommitted(commits);
    repeat(
        () -> coordinator.send(request, TRANSACTION_VERSION, EndTxnResponseData.class).errorCode());
  }

  /**
   * The leader epochs that the coordinator sees. Deleted partitions are left out. It fails if a
   * partition has no leader.
   */
  Map<Partition, Integer> leaderEpochs(Set<Partition> partitions) {
    var topics =
        partitions.stream()
            .map(Partition::topic)
            .distinct()
            .map(name -> new MetadataRequestTopic().setName(name))
            .toList();
    var request = new MetadataRequestData().setTopics(topics).setAllowAutoTopicCreation(false);
    var epochs = new HashMap<Partition, Integer>();
    for (var topic :
        coordinator.send(request, METADATA_VERSION, MetadataResponseData.class).topics()) {
      if (topic.errorCode() != Errors.UNKNOWN_TOPIC_OR_PARTITION.code()) {
        Errors.forCode(topic.errorCode()).maybeThrow();
      }
      for (var found : topic.partitions()) {
        var partition = new Partition(topic.name(), found.partitionIndex());
        if (partitions.contains(partition)) {
          if (found.leaderId() < 0) {
            throw Errors.LEADER_NOT_AVAILABLE.exception(partition + " has no leader");
          }
          epochs.put(partition, found.leaderEpoch());
        }
      }
    }
    return epochs;
  }

  /** Fails unless the coordinator sees a leader for the offsets of the group. */
  void requireGroupCoordinator(String group) {
    var request = new FindCoordinatorRequestData().setKey(group);
    var response =
        coordinator.send(request, FIND_COORDINATOR_VERSION, FindCoordinatorResponseData.class);
    Errors.forCode(response.errorCode()).maybeThrow();
  }

  /** The connection's deadline ends the attempts. */
  private static void repeat(Supplier<Short> request) {
    while (!isAccepted(request.get())) {
      backOff();
    }
  }

  private static boolean isAccepted(short code) {
    var error = Errors.forCode(code);
    if (error == Errors.CONCURRENT_TRANSACTIONS || error == Errors.COORDINATOR_LOAD_IN_PROGRESS) {
      return false;
    }
    error.maybeThrow();
    return true;
  }

  static void backOff() {
    LockSupport.parkNanos(RETRY_BACK_OFF.toNanos());
  }

  @Override
  public void close() {
    coordinator.close();
  }
}
