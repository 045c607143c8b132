package io.hamstring.stage;

/**
 * A {@link StatefulRecordProcessor} with timers. The stage must read a {@code sort} stage, so that
 * its records and timers arrive in one time order: a timer for time T fires after all records
 * before T and before all records from T on, even if no further record arrives.
 */
public interface TimerProcessor extends AutoCloseable, Initializable {

  /**
   * Processes a record, like {@link StatefulRecordProcessor#process}. If this method throws an
   * exception or rejects the record, its changes to the store and the timers are rolled back.
   */
  void process(InputRecord record, StateStore store, Timers timers, RecordOutput output)
      throws Exception;

  /**
   * Handles a timer that is due, and is no longer pending. Outputs have the timer's time as their
   * timestamp, and TTLs count from that time.
   *
   * @throws Exception any failure. The changes are rolled back and the timer is retried. It blocks
   *     its partition until it succeeds or a user skips it. A timer is never dead-lettered, so a
   *     rejection is a failure too.
   */
  void onTimer(Timer timer, StateStore store, Timers timers, RecordOutput output) throws Exception;

  /**
   * Called once before the first record or timer.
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
