package io.hamstring.kafka.common;

/** The Kafka operations whose failures are classified differently. */
public enum KafkaOperation {
  /** Cleaning up after predecessors, creating the consumer and subscribing it. */
  OPEN_CONSUMER("opening the consumer", true),
  POLL("polling", true),
  /** Reading committed offsets and log ranges, and seeking. */
  READ_OFFSETS("reading offsets", true),
  /** Creating the producer and initializing its transactions. */
  OPEN_PRODUCER("opening the producer", false),
  SEND("sending records", false),
  SEND_OFFSETS("sending offsets", false),
  COMMIT("committing", false),
  ABORT("aborting", false),
  /** Checking that a transaction has ended in its partitions, and repeating its markers. */
  END_TRANSACTION("ending the last transaction", false);

  /** For error messages. */
  final String description;

  final boolean isConsumerOperation;

  KafkaOperation(String words, boolean consumer) {
    this.description = words;
    this.isConsumerOperation = consumer;
  }
}
