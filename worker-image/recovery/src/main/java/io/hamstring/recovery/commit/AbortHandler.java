package io.hamstring.recovery.commit;

import io.hamstring.recovery.client.KafkaCallException;

/** Decides what happens to the records of an aborted transaction. */
public interface AbortHandler {

  /** Whether the failure concerns only some partitions, so that the clients can stay open. */
  boolean isPartitionFailure(Transaction aborted, KafkaCallException failure);

  /** Called after the batches of the transaction were queued again. */
  void transactionAborted(Transaction aborted, KafkaCallException failure);
}
