package io.hamstring.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once per sink if several records share a REPEATABLE READ transaction in MySQL or MariaDB.
 * Later records then read from the first record's snapshot, and can miss newer commits.
 */
final class SharedSnapshotWarning {

  private static final Logger LOG = LoggerFactory.getLogger(JdbcSink.class);

  private final AtomicBoolean hasChecked = new AtomicBoolean();

  void check(Transaction transaction, int records) throws SQLException {
    if (records > 1
        && transaction.dialect().takesSnapshotAtFirstRead()
        && !hasChecked.getAndSet(true)
        && transaction.connection().getTransactionIsolation()
            == Connection.TRANSACTION_REPEATABLE_READ) {
      LOG.warn(
          "with REPEATABLE READ isolation, all records in a transaction share one snapshot,"
              + " so reads can miss other transactions' commits even after acquiring a lock; if"
              + " the writer reads rows, configure the sink with withTransactionPerRecord() or,"
              + " unless binlog_format is STATEMENT,"
              + " withIsolation(Connection.TRANSACTION_READ_COMMITTED)");
    }
  }
}
