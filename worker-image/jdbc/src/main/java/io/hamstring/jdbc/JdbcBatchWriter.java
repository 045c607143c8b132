package io.hamstring.jdbc;

import io.hamstring.stage.Initializable;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.StageContext;
import java.sql.Connection;
import java.util.List;

/**
 * A callback that writes batches of records to a SQL database, in a transaction that {@link
 * JdbcSink} begins and commits. Changes made through the given connection are applied exactly once
 * per record.
 *
 * <p>The same records may be passed again after a rollback, and the writer may be called
 * concurrently for different partitions.
 */
@FunctionalInterface
public interface JdbcBatchWriter extends AutoCloseable, Initializable {

  /**
   * Writes records from one partition, given in offset order. If a record causes a failure, the
   * transaction is rolled back and the worker retries with smaller batches to isolate the record.
   *
   * @param connection a connection owned by the caller; do not commit or roll back
   * @throws InvalidRecordException if a record can never be written
   * @throws java.sql.SQLException on a database error. A constraint violation or invalid value
   *     rejects the record, although unique, foreign key and exclusion violations are retried
   *     first. Other SQL errors block the partition and are retried.
   * @throws Exception on any other failure. The record is retried. When it runs out of retries, it
   *     blocks its partition by default, or is sent to the dead-letter topic if one is configured.
   */
  void writeBatch(List<? extends InputRecord> records, Connection connection) throws Exception;

  /**
   * Called once before the first record.
   *
   * @throws IllegalArgumentException if the configuration is invalid; the message says what to do
   */
  @Override
  default void init(StageContext context) {}

  /** Releases the resources of the writer. */
  @Override
  default void close() {}
}
