package io.hamstring.recovery.client;

import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * An initialised transactional producer. It is used by one thread at a time. Every call is limited
 * by the transactional API timeout and throws {@link KafkaCallException} if it fails.
 */
public interface ProducerClient {

  void beginTransaction();

  /**
   * Sends a record. A delivery failure is thrown by {@link #commitTransaction}. May be called after
   * {@link #sendOffsets}.
   */
  void send(OutputRecord record);

  /** Delivers the records that were sent, without waiting for more. It only saves time. */
  void flush();

  /**
   * Leaves the transaction open until there is a permit, and takes it. Returns false after the
   * timeout. It only saves transactions, so an implementation need not wait.
   */
  boolean await(Semaphore signal, Duration timeout);

  /** Adds offsets to the transaction. Waits until the previous transaction has completed. */
  void sendOffsets(Map<Partition, CommittedOffset> offsets, GroupMembership groupMembership);

  /**
   * Commits the transaction. Fails with {@code COMMIT_IN_DOUBT} if the brokers did not answer; the
   * transaction must not be aborted then.
   */
  void commitTransaction();

  /** Aborts the transaction. If this fails, the producer cannot be used again. */
  void abortTransaction();

  /** Empty if this producer leaves nothing in partitions. */
  Optional<TransactionAdmin> transactionAdmin();

  /** Releases all resources without waiting for unsent records. Never throws. */
  void close(Duration timeout);
}
