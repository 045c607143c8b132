package io.hamstring.stage;

/**
 * A {@link RecordProcessor} that also gets the {@link StateStore} of the record's partition.
 * Records that share state must be in the same partition, so give them the same key.
 */
@FunctionalInterface
public interface StatefulRecordProcessor extends AutoCloseable {

  /**
   * Processes a record, as {@link RecordProcessor#process} does. If it throws or rejects the
   * record, its changes of the store are undone.
   */
  void process(InputRecord record, StateStore store, RecordOutput output) throws Exception;

  /**
   * Called once before the first record.
   *
   * @throws IllegalArgumentException if the configuration is invalid; the message says what to do
   */
  default void init(StageContext context) {}

  /** Releases the resources of the stage. */
  @Override
  default void close() {}
}
