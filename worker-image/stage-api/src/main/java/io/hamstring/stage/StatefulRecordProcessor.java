package io.hamstring.stage;

/**
 * A {@link RecordProcessor} with access to the {@link StateStore} of the record's partition.
 * Records that share state must be in the same partition, so give them the same key.
 */
@FunctionalInterface
public interface StatefulRecordProcessor extends AutoCloseable, Initializable {

  /**
   * Processes a record, like {@link RecordProcessor#process}. If this method throws an exception or
   * rejects the record, its state changes are rolled back.
   */
  void process(InputRecord record, StateStore store, RecordOutput output) throws Exception;

  /**
   * Called once before the first record.
   *
   * @throws IllegalArgumentException if the configuration is invalid; the message should explain
   *     how to fix it
   */
  @Override
  default void init(StageContext context) {}

  /** Releases the resources of the stage. */
  @Override
  default void close() {}
}
