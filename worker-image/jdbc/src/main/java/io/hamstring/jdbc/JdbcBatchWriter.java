package io.hamstring.jdbc;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.StageContext;
import java.sql.Connection;
import java.util.List;

/**
 * Writes batches of records to a SQL database, in a transaction that {@link JdbcSink} begins and
 * commits. What it changes through the connection happens exactly once for each record. It may be
 * called again for the same records after a rollback, and on several threads for different
 * partitions.
 */
@FunctionalInterface
public interface JdbcBatchWriter extends AutoCloseable {

  /**
   * Writes records of one partition, in their order. If it fails because of a record, the sink
   * rolls back, and the worker passes smaller parts until it has found that record.
   *
   * @param connection must not be committed or rolled back
   * @throws InvalidRecordException if a record can never be written
   * @throws java.sql.SQLException a violated constraint or an invalid value rejects the record;
   *     after any other, the partition waits and tries again
   * @throws Exception any other failure: after some attempts, the record goes to the dead-letter
   *     topic
   */
  void writeBatch(List<? extends InputRecord> records, Connection connection) throws Exception;

  /**
   * Called once before the first record.
   *
   * @throws IllegalArgumentException if the configuration is invalid; the message says what to do
   */
  default void init(StageContext context) {}

  /** Releases the resources of the writer. */
  @Override
  default void close() {}
}
