package io.hamstring.stage;

/**
 * Processes one record at a time. This is the shortest way to write a stage. Implement {@link
 * StageProcessor} instead if the stage needs whole batches, or {@link StatefulRecordProcessor} if
 * it keeps state.
 *
 * <p>Records of different partitions may be processed in parallel on several threads. After a
 * failure the same record may be processed again, so calls to other systems can repeat.
 */
@FunctionalInterface
public interface RecordProcessor extends AutoCloseable, Initializable {

  /**
   * Processes a record. A record without output is dropped.
   *
   * @param output takes the output records
   * @throws ProcessorUnavailableException if something that the stage depends on is unavailable;
   *     the record is processed again later
   * @throws RecordRejectedException if the record can never be processed; its outputs are discarded
   * @throws Exception any other failure: the record is retried, and then blocks its partition
   *     unless the stage is configured to dead-letter or skip it
   */
  void process(InputRecord record, RecordOutput output) throws Exception;

  /**
   * Called once before the first record.
   *
   * @throws IllegalArgumentException if the configuration is invalid; the message says what to do
   */
  @Override
  default void init(StageContext context) {}

  /** Releases the resources of the stage. */
  @Override
  default void close() {}
}
