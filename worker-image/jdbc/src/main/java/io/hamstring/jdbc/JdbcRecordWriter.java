package io.hamstring.jdbc;

import io.hamstring.stage.InputRecord;
import java.sql.Connection;
import java.util.List;

/**
 * Writes one record at a time to a SQL database. The records of a batch share a transaction, except
 * with {@link JdbcSink#withTransactionPerRecord}. The rules of {@link JdbcBatchWriter} apply.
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
      // Drivers ignore the interrupt with which the worker cancels a batch that takes too long.
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      write(record, connection);
    }
  }
}
