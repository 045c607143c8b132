package io.hamstring.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.format.DateTimeFormatter.ISO_OFFSET_DATE_TIME;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.OffsetDateTime;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What differs between databases.
 *
 * <p>In PostgreSQL, the next owner ends the session that holds the partition's advisory lock. A
 * session that waits for the rest of a JDBC batch is not idle, so the server's timeout would not
 * end it.
 */
enum Dialect {

  /** Uses only JDBC. The server's own timeouts end the transaction of a frozen worker. */
  STANDARD,

  /**
   * Ends the session of a frozen worker. {@code idle_in_transaction_session_timeout} would not: a
   * session that waits for the rest of a JDBC batch does not count as idle.
   */
  POSTGRESQL {

    /** It ends with the transaction, so it also works behind PgBouncer. */
    private static final String LIMIT_LOCK_WAITS = "set_config('lock_timeout', ?, true)";

    @Override
    void limitLockWaits(Connection connection) throws SQLException {
      try (var statement = connection.prepareStatement("SELECT " + LIMIT_LOCK_WAITS)) {
        statement.setString(1, LOCK_TIMEOUT.toMillis() + "ms");
        statement.execute();
      }
    }

    /** Unlike the lock of a row, an advisory lock shows who holds it, and only a sink takes it. */
    @Override
    int claim(Connection connection, String partition, BoundStatement first) throws SQLException {
      long key = lockKey(partition);
      try {
        return lock(connection, key, first);
      } catch (SQLException failure) {
        if (!SqlFailures.isLockTimeout(failure)) {
          throw failure;
        }
        LOG.warn("ending the database session of an earlier owner of {}", partition);
        connection.rollback();
        endHolder(connection, key);
        return lock(connection, key, first);
      }
    }

    /** All three statements share one round trip. */
    private int lock(Connection connection, long key, BoundStatement first) throws SQLException {
      try (var statement =
          connection.prepareStatement(
              "SELECT "
                  + LIMIT_LOCK_WAITS
                  + ", pg_advisory_xact_lock(?); "
                  + first.sql()
                  + "; "
                  + SAVEPOINT)) {
        statement.setString(1, LOCK_TIMEOUT.toMillis() + "ms");
        statement.setLong(2, key);
        first.bind(statement, 3);
        statement.execute();
        statement.getMoreResults();
        return statement.getUpdateCount();
      }
    }

    private void endHolder(Connection connection, long key) throws SQLException {
      try (var statement =
          connection.prepareStatement(
              """
              SELECT pg_terminate_backend(pid) FROM pg_locks
              WHERE locktype = 'advisory' AND granted AND objsubid = 1
                AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
                AND ((classid::bigint << 32) | objid::bigint) = ?""")) {
        statement.setLong(1, key);
        statement.execute();
      }
    }

    @Override
    boolean failsAfterError() {
      return true;
    }

    @Override
    boolean canStore(String text) {
      return text.indexOf(0) < 0;
    }

    /** The server then reads the text as the type that the statement needs there. */
    @Override
    void bind(PreparedStatement statement, int index, Object value) throws SQLException {
      var text = value instanceof OffsetDateTime time ? ISO_OFFSET_DATE_TIME.format(time) : value;
      statement.setObject(index, text == null ? null : text.toString(), Types.OTHER);
    }
  };

  /** How long a statement waits for a lock. */
  static final Duration LOCK_TIMEOUT = Duration.ofSeconds(3);

  /** It shows whether a transaction is still the one that has claimed the partition. */
  static final String SAVEPOINT = "SAVEPOINT hamstring_writer";

  private static final Logger LOG = LoggerFactory.getLogger(Dialect.class);

  static Dialect of(Connection connection) throws SQLException {
    return "PostgreSQL".equals(connection.getMetaData().getDatabaseProductName())
        ? POSTGRESQL
        : STANDARD;
  }

  /** Applies {@link #LOCK_TIMEOUT} to the rest of the transaction. */
  void limitLockWaits(Connection connection) throws SQLException {}

  /**
   * Begins a transaction of a partition, limits its waits for locks, and sets the {@link
   * #SAVEPOINT}. It removes an earlier owner that is still in its transaction after {@link
   * #LOCK_TIMEOUT}.
   *
   * @param partition names the group and the partition
   * @return the number of rows that the transaction's first statement has changed
   */
  int claim(Connection connection, String partition, BoundStatement first) throws SQLException {
    int changed = first.run(connection);
    try (var statement = connection.createStatement()) {
      statement.execute(SAVEPOINT);
    } catch (SQLException refused) {
      // The database lacks this command, or the next statement fails for the same cause.
      LOG.debug("cannot set a savepoint", refused);
    }
    return changed;
  }

  /**
   * Whether an error fails all later statements of its transaction. If the writer has swallowed
   * one, a commit would then roll back and report success.
   */
  boolean failsAfterError() {
    return false;
  }

  /** The server's own refusal would name only the number of a parameter. */
  boolean canStore(String text) {
    return true;
  }

  /**
   * Sets a parameter of a statement.
   *
   * @param value null, a String, a Boolean, a Long, a {@link BigDecimal} or an {@link
   *     OffsetDateTime}
   */
  void bind(PreparedStatement statement, int index, Object value) throws SQLException {
    statement.setObject(index, value);
  }

  /** Workers of different releases must get the same key. */
  private static long lockKey(String partition) {
    try {
      var hash = MessageDigest.getInstance("SHA-256").digest(partition.getBytes(UTF_8));
      return ByteBuffer.wrap(hash).getLong();
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
