package io.hamstring.bench.sql;

import io.hamstring.jdbc.JdbcBatchWriter;
import io.hamstring.stage.InputRecord;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Inserts values in JDBC batches, and measures the speed for each of the compared implementations.
 * The first tenth of the rows is not measured, so that joining the consumer group does not count.
 * One thread writes, and any thread can read the result.
 */
final class TimedInserts implements JdbcBatchWriter {

  private final int total;
  private int rows;
  private int batches;
  private int rowsAtStart;
  private int batchesAtStart;
  private long startedAt;
  private volatile double rowsPerSecond = Double.NaN;

  TimedInserts(int total) {
    this.total = total;
  }

  @Override
  public void writeBatch(List<? extends InputRecord> records, Connection connection)
      throws SQLException {
    insert(records.stream().map(InputRecord::value).toList(), connection);
  }

  void insert(List<byte[]> values, Connection connection) throws SQLException {
    try (var insert = connection.prepareStatement("INSERT INTO payments VALUES (?)")) {
      for (var value : values) {
        insert.setString(1, new String(value, StandardCharsets.UTF_8));
        insert.addBatch();
      }
      insert.executeBatch();
    }
    count(values.size());
  }

  /** Counts the rows of one transaction. */
  void count(int inserted) {
    rows += inserted;
    batches++;
    if (rowsAtStart == 0 && rows >= total / 10) {
      rowsAtStart = rows;
      batchesAtStart = batches;
      startedAt = System.nanoTime();
    } else if (rows >= total) {
      rowsPerSecond = (rows - rowsAtStart) * 1e9 / (System.nanoTime() - startedAt);
    }
  }

  boolean isDone() {
    return !Double.isNaN(rowsPerSecond);
  }

  /** The measured speed, valid once {@link #isDone} returns true. */
  SqlRuns.Speed speed() {
    return new SqlRuns.Speed(rowsPerSecond, (rows - rowsAtStart) / (batches - batchesAtStart));
  }
}
