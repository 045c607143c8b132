package io.hamstring.jdbc;

import io.hamstring.stage.InputRecord;
import java.sql.Connection;
import java.util.List;

/**
 * A callback that writes records to a SQL database one at a time. The records of a batch share a
 * transaction unless {@link JdbcSink#withTransactionPerRecord} is used. The contract of {@link
 * JdbcBatchWriter} applies.
 */
@FunctionalInterface
public interface JdbcRecordWriter extends JdbcBatchWriter {

  /**
   * Writes a record.
   *
   * @param connection must not be committed or rolled back
   * @throws InvalidRecordException if the record can never be written
   */
  void write(InputRecord record, Connection connection) throws Exception;

  @Override
  default void writeBatch(List<? extends InputRecord> records, Connection connection)
      throws Exception {
    for (var record : records) {
      // Check for the interrupt with which the worker cancels a slow batch, because JDBC drivers
      // ignore it.
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      write(record, connection);
    }
  }
}
