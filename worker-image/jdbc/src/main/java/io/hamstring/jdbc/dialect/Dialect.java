package io.hamstring.jdbc.dialect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.format.DateTimeFormatter.ISO_OFFSET_DATE_TIME;

import io.hamstring.stage.ProcessorUnavailableException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The database-specific parts of the sink.
 *
 * <p>A frozen worker can keep its transaction open and block the partition's next owner. In
 * PostgreSQL, the next owner therefore terminates the session that holds the partition's advisory
 * lock.
 */
public enum Dialect {

  /** Uses only JDBC. The server's own timeouts end the transaction of a frozen worker. */
  STANDARD,

  /**
   * Terminates a frozen worker's session explicitly. {@code idle_in_transaction_session_timeout} is
   * not enough, because a session that is waiting for the rest of a JDBC batch does not count as
   * idle.
   */
  POSTGRESQL {

    /**
     * Sets the lock timeout for the current transaction only, so it also works behind PgBouncer.
     */
    private static final String LIMIT_LOCK_WAITS = "set_config('lock_timeout', ?, true)";

    @Override
    public void beginCheck(Session session) throws SQLException {
      try (var statement = session.connection().prepareStatement("SELECT " + LIMIT_LOCK_WAITS)) {
        statement.setString(1, LOCK_TIMEOUT.toMillis() + "ms");
        statement.execute();
      }
    }

    /**
     * Takes an advisory lock for the partition, and terminates the lock holder's session if the
     * lock times out. Unlike a row lock, an advisory lock reveals its holder, and only a sink ever
     * takes this lock.
     */
    @Override
    public int claim(Session session, String partition, BoundStatement first) throws SQLException {
      var connection = session.connection();
      long key = lockKey(partition);
      try {
        return lock(connection, key, first);
      } catch (SQLException failure) {
        if (!SqlFailures.isLockTimeout(failure)) {
          throw failure;
        }
        LOG.warn(
            "the previous owner of {} still holds the lock; terminating that owner's"
                + " database session",
            partition);
        connection.rollback();
        endHolder(connection, key);
        return lock(connection, key, first);
      }
    }

    /** Takes the lock, runs the first statement and sets the savepoint, all in one round trip. */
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
    public boolean explainsEndOfTransaction(DatabaseFailure failure) {
      return failure == DatabaseFailure.UNREACHABLE;
    }

    @Override
    public boolean failsAfterError() {
      return true;
    }

    @Override
    public boolean canStore(String text) {
      return text.indexOf(0) < 0;
    }

    @Override
    public boolean hasUpdatesInWith() {
      return true;
    }

    @Override
    public Optional<String> onDuplicateKey(String key, List<String> columns) {
      return Optional.of(
          " ON CONFLICT (" + key + ") DO UPDATE SET " + assignments("%s = excluded.%1$s", columns));
    }

    /**
     * Binds every value as untyped text, which the server converts to the type that the statement
     * requires.
     */
    @Override
    public void bind(PreparedStatement statement, int index, Object value) throws SQLException {
      var text = value instanceof OffsetDateTime time ? ISO_OFFSET_DATE_TIME.format(time) : value;
      statement.setObject(index, text == null ? null : text.toString(), Types.OTHER);
    }
  },

  /**
   * MySQL and MariaDB. The sink takes a named lock, which identifies the session of a frozen worker
   * and is not released by a deadlock.
   *
   * <p>The sink's short lock timeout does not apply to the user's writer, which runs with the
   * session's original timeouts. In MySQL, a lock timeout rolls back only the statement. If the
   * writer caught that error, the transaction would commit without the statement's rows.
   */
  MYSQL {

    /**
     * Uses READ COMMITTED, because with the default isolation level a read after acquiring a lock
     * would see an older snapshot. If the server refuses that level, SERIALIZABLE has the same
     * effect, because it turns each read into a locking one.
     */
    @Override
    public void beginCheck(Session session) throws SQLException {
      var connection = session.connection();
      int former = connection.getTransactionIsolation();
      session.onRestore(() -> connection.setTransactionIsolation(former));
      connection.setTransactionIsolation(
          MySqlStatements.logsStatements(connection)
              ? Connection.TRANSACTION_SERIALIZABLE
              : Connection.TRANSACTION_READ_COMMITTED);
      MySqlStatements.limitWaits(session);
    }

    /** Replaces only the default level, REPEATABLE READ. Any other level is the user's choice. */
    @Override
    public void avoidSharedSnapshot(Session session) throws SQLException {
      var connection = session.connection();
      if (connection.getTransactionIsolation() == Connection.TRANSACTION_REPEATABLE_READ) {
        session.onRelease(
            () -> {
              // Hibernate can be configured to return the connection at the commit, in which case
              // the pool resets the level.
              if (!connection.isClosed()) {
                connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
              }
            });
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      }
    }

    @Override
    public int claim(Session session, String partition, BoundStatement first) throws SQLException {
      // Include the database name, because lock names are global to the server.
      long key = lockKey(partition + " in " + session.connection().getCatalog());
      MySqlStatements.lock(session, "hamstring_" + Long.toHexString(key), partition);
      int changed = super.claim(session, partition, first);
      if (changed == 0) {
        // Limit the lock waits, because the following statements can be blocked by the gap locks of
        // other partitions.
        MySqlStatements.limitWaits(session);
      }
      return changed;
    }

    @Override
    public boolean explainsEndOfTransaction(DatabaseFailure failure) {
      return false;
    }

    /**
     * Rolls back to release InnoDB's gap lock, which would block other partitions from inserting
     * their rows.
     */
    @Override
    public void unlockMissingRow(Connection connection) throws SQLException {
      connection.rollback();
      try (var statement = connection.createStatement()) {
        statement.execute(SAVEPOINT);
      }
    }

    @Override
    public boolean takesSnapshotAtFirstRead() {
      return true;
    }

    @Override
    public void resumeAfterWriter(Session session, String catalog) throws SQLException {
      var connection = session.connection();
      var chosen = connection.getCatalog();
      if (catalog != null && !catalog.isEmpty() && !catalog.equals(chosen)) {
        session.onRestore(() -> connection.setCatalog(chosen));
        connection.setCatalog(catalog);
      }
      MySqlStatements.limitWaits(session);
    }

    @Override
    public boolean continuesAfterDeadlock() {
      return true;
    }

    @Override
    public Optional<SQLException> lastError(Connection connection) {
      return MySqlStatements.lastError(connection);
    }

    @Override
    public String latestRows() {
      return " FOR UPDATE";
    }

    @Override
    public String tableOptions() {
      return MySqlStatements.TABLE_OPTIONS;
    }

    @Override
    public String equalsExactly(String column) {
      return "HEX(CONVERT(%s USING utf8mb4)) = HEX(CONVERT(? USING utf8mb4))".formatted(column);
    }

    @Override
    public String exactCollation(String table) {
      return MySqlStatements.repair(table);
    }

    /** Unlike an UPDATE of a missing row, this takes no gap lock that blocks other partitions. */
    @Override
    public Optional<String> onDuplicateKey(String key, List<String> columns) {
      return Optional.of(" ON DUPLICATE KEY UPDATE " + assignments("%s = VALUES(%1$s)", columns));
    }

    @Override
    public void checkTable(Connection connection, String table)
        throws SQLException, ProcessorUnavailableException {
      MySqlStatements.checkTable(connection, table);
    }
  };

  /** How long a statement waits for a lock. */
  static final Duration LOCK_TIMEOUT = Duration.ofSeconds(3);

  /** The timeout for statements outside of batches. It is longer than {@link #LOCK_TIMEOUT}. */
  public static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The statement that sets a savepoint when a partition's transaction begins. If the savepoint
   * still exists later, the user's code has not committed or rolled back that transaction.
   */
  public static final String SAVEPOINT = "SAVEPOINT hamstring_writer";

  private static final Logger LOG = LoggerFactory.getLogger(Dialect.class);

  public static Dialect of(Connection connection) throws SQLException {
    return switch (String.valueOf(connection.getMetaData().getDatabaseProductName())) {
      case "PostgreSQL" -> POSTGRESQL;
      case "MySQL", "MariaDB" -> MYSQL;
      default -> STANDARD;
    };
  }

  /**
   * Returns the failure's SQLSTATE, or a more precise one derived from the vendor code. This method
   * is static, because a failure can occur before there is a connection from which to determine the
   * dialect.
   */
  static String stateOf(SQLException failure) {
    return MySqlErrors.preciseState(failure)
        .orElse(Objects.requireNonNullElse(failure.getSQLState(), ""));
  }

  /**
   * Whether the failure means that the savepoint does not exist. The SQLSTATE is 3B001 in the SQL
   * standard, 25P01 in PostgreSQL outside a transaction, and 90063 in H2. MySQL is recognized by
   * its error code.
   */
  public static boolean isMissingSavepoint(SQLException failure) {
    return stateOf(failure).matches("3B001|25P01|90063") || MySqlErrors.isMissingSavepoint(failure);
  }

  static boolean isLostOptimisticLock(SQLException failure) {
    return MySqlErrors.isLostOptimisticLock(failure);
  }

  /**
   * Whether to ignore the exception's Java class when classifying the failure. For some MySQL and
   * MariaDB errors, the class wrongly indicates a connection failure.
   */
  static boolean hasMisleadingClass(SQLException failure) {
    return MySqlErrors.isAboutStatement(failure) || MySqlErrors.preciseState(failure).isPresent();
  }

  /** Begins a transaction that runs no user code, and applies {@link #LOCK_TIMEOUT} to it. */
  public void beginCheck(Session session) throws SQLException {}

  /**
   * Lets each record of a transaction see what others have committed before it, as if it had its
   * own transaction. Must be called before {@link #claim}.
   */
  public void avoidSharedSnapshot(Session session) throws SQLException {}

  /**
   * Begins a partition's transaction with the statement {@code first}, limits its lock waits, and
   * sets the {@link #SAVEPOINT}. If a previous owner is still in its transaction after {@link
   * #LOCK_TIMEOUT}, that owner's session is terminated. {@link #STANDARD} neither limits lock waits
   * nor terminates sessions.
   *
   * @param partition identifies the group and the partition
   * @return the number of rows changed by {@code first}
   */
  public int claim(Session session, String partition, BoundStatement first) throws SQLException {
    var connection = session.connection();
    int changed = first.run(connection);
    try (var statement = connection.createStatement()) {
      statement.execute(SAVEPOINT);
    } catch (SQLException refused) {
      // Continue without a savepoint, because the database may not support them. If the failure has
      // another cause, the next statement fails too and reports it.
      LOG.debug("cannot set a savepoint", refused);
    }
    return changed;
  }

  /**
   * Whether an error fails all later statements of its transaction. If the writer has swallowed
   * such an error, a commit would then roll back and report success.
   */
  public boolean failsAfterError() {
    return false;
  }

  /**
   * Whether this kind of failure means that the database itself rolled back the transaction. If so,
   * there is no need to check the savepoint to see whether the user's code ended the transaction.
   */
  public boolean explainsEndOfTransaction(DatabaseFailure failure) {
    return failure == DatabaseFailure.BUSY || failure == DatabaseFailure.UNREACHABLE;
  }

  /**
   * Releases the locks taken while looking for a missing offset row. Called after {@link #claim} if
   * the partition has no row, before the transaction changes anything.
   */
  public void unlockMissingRow(Connection connection) throws SQLException {}

  /**
   * Whether REPEATABLE READ takes its snapshot at the first non-locking read. Code that locks a row
   * and then reads others relies on that.
   */
  public boolean takesSnapshotAtFirstRead() {
    return false;
  }

  /**
   * Prepares the session for the sink's own statements after the writer has run, until {@link
   * Session#restoreSettings} is called.
   *
   * @param catalog the catalog in use before the writer ran, because the writer may have switched
   *     to a tenant's catalog
   */
  public void resumeAfterWriter(Session session, String catalog) throws SQLException {}

  /**
   * Whether a deadlock rolls the transaction back, and later statements silently begin a new one.
   */
  public boolean continuesAfterDeadlock() {
    return false;
  }

  /** The error that the writer has swallowed, if the server remembers it. */
  public Optional<SQLException> lastError(Connection connection) {
    return Optional.empty();
  }

  /** The suffix for a query that must see rows committed since this transaction's first read. */
  public String latestRows() {
    return "";
  }

  /** The suffix for the CREATE TABLE statements of the sink's tables. */
  public String tableOptions() {
    return "";
  }

  /** Whether a statement can begin with {@code WITH name AS (UPDATE … RETURNING …)}. */
  public boolean hasUpdatesInWith() {
    return false;
  }

  /** The suffix that makes an INSERT update these columns of an existing row, if there is one. */
  public Optional<String> onDuplicateKey(String key, List<String> columns) {
    return Optional.empty();
  }

  private static String assignments(String format, List<String> columns) {
    return columns.stream()
        .map(column -> format.formatted(column))
        .collect(Collectors.joining(", "));
  }

  /** A condition that compares a text column with a parameter, whatever the column's collation. */
  public String equalsExactly(String column) {
    return column + " = ?";
  }

  /** The statement that makes one of the sink's tables distinguish case and accents. */
  public String exactCollation(String table) {
    return "ALTER TABLE " + table + " with a binary collation for group_id";
  }

  /** Fails if one of the sink's tables was created with options that can lose records. */
  public void checkTable(Connection connection, String table)
      throws SQLException, ProcessorUnavailableException {}

  /**
   * Whether the database can store this text. Checked in advance, because the server's error would
   * give only the parameter's number.
   */
  public boolean canStore(String text) {
    return true;
  }

  /**
   * Sets a parameter of a statement.
   *
   * @param value null, a String, a Boolean, a Long, a {@link Decimal} or an {@link OffsetDateTime}
   */
  public void bind(PreparedStatement statement, int index, Object value) throws SQLException {
    if (value instanceof Decimal number) {
      statement.setObject(index, number.isExpandable() ? number.value() : number.toString());
    } else {
      statement.setObject(index, value);
    }
  }

  /**
   * Hashes a lock name. The algorithm must not change, because workers of different releases must
   * get the same key.
   */
  private static long lockKey(String partition) {
    try {
      var hash = MessageDigest.getInstance("SHA-256").digest(partition.getBytes(UTF_8));
      return ByteBuffer.wrap(hash).getLong();
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
