package io.hamstring.recovery.client;

import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds and ends what the transactions of one producer have left open in partitions. It also works
 * after that producer was closed. It is used by one thread at a time, and calls to the brokers
 * throw {@link KafkaCallException} if they fail.
 */
public interface TransactionAdmin {

  /** Stands for the partition that stores the offsets of the worker's group. */
  Partition GROUP_OFFSETS = new Partition("__consumer_offsets", 0);

  /** Replaces the offset of records that may or may not have reached their partition. */
  long UNACKNOWLEDGED = -1;

  /** How a transaction has ended at its coordinator. */
  enum Outcome {
    COMMITTED,
    ABORTED,
    UNKNOWN
  }

  /**
   * Offsets of the worker's group.
   *
   * @param committed the visible offsets, also those of unstable partitions
   * @param unstable partitions that have an offset in an open transaction
   */
  record GroupOffsets(Map<Partition, CommittedOffset> committed, Set<Partition> unstable) {}

  /** What the answer of one broker says about lost markers. */
  enum BrokerKind {
    /** Not Apache Kafka with KRaft, so no broker of its cluster loses markers. */
    OTHER,
    /** It loses none, but other brokers may have been upgraded. */
    OLDER,
    AFFECTED
  }

  /** It changes whenever a partition loses or changes its leader, or its topic is recreated. */
  record LeaderEpoch(String topicId, int number) {}

  String transactionalId();

  /**
   * @param timeout null for that of all other calls
   */
  BrokerKind askOneBroker(Duration timeout);

  /**
   * Whether each broker of the cluster answers that it is {@link BrokerKind#OLDER}.
   *
   * @param written their replicas count too, if the cluster does not list brokers that are away
   */
  boolean areAllBrokersOlder(Set<Partition> written);

  /**
   * The leaders of these topics and of the worker's outputs, as far as they are known. It is the
   * view of the transactions' coordinator, because that view decides whether a marker is skipped.
   *
   * @param timeout null for that of all other calls
   */
  Map<Partition, LeaderEpoch> leaderEpochs(Set<String> topics, Duration timeout);

  /** Why {@link #writeMarkers} must not be called, with the remedy. It does not ask the brokers. */
  Optional<String> whyNoMarkers();

  /**
   * The partitions that the producer's latest transaction may have written to, each with the offset
   * of its first record or {@link #UNACKNOWLEDGED}. It is complete after a commit, an abort or the
   * producer's close, and does not ask the brokers.
   */
  Map<Partition, Long> written();

  /**
   * Waits until the coordinator has completed the latest transaction, and aborts it if it is still
   * open. The outcome is unknown if the transactional ID was fenced since.
   */
  Outcome awaitOutcome();

  /** Makes the brokers refuse all requests of the producer, also those that arrive late. */
  void fence();

  /**
   * The offsets that partitions contain. A deleted partition is empty, and one without a leader is
   * left out.
   *
   * @param timeout null for that of all other calls
   */
  Map<Partition, OffsetSnapshot.Range> ranges(Set<Partition> partitions, Duration timeout);

  /**
   * @param timeout null for that of all other calls
   */
  GroupOffsets groupOffsets(Set<Partition> partitions, Duration timeout);

  /**
   * Commits or aborts everything that the transactional ID has left open in these partitions. It
   * writes no record, and fences the producer. It fails unless each marker was written.
   */
  void writeMarkers(Set<Partition> partitions, Outcome outcome);

  /** Releases the connections; a later call opens them again. Never throws. */
  void disconnect();
}
