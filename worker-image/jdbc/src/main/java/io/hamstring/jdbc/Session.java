package io.hamstring.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A borrowed connection, and those of our changes to it that outlast a transaction. The pool may
 * belong to the user's program, so a connection that cannot undo them is ended.
 */
final class Session {

  private static final Logger LOG = LoggerFactory.getLogger(Session.class);

  private final Connection connection;
  private final Deque<Undo> settings = new ArrayDeque<>();
  private final Deque<Undo> locks = new ArrayDeque<>();

  /** Reverts one change. */
  interface Undo {
    void run() throws SQLException;
  }

  Session(Connection connection) {
    this.connection = connection;
  }

  Connection connection() {
    return connection;
  }

  void onRestore(Undo setting) {
    settings.push(setting);
  }

  void onRelease(Undo lock) {
    locks.push(lock);
  }

  void restoreSettings() {
    undo(settings);
  }

  /** Call it after the commit or rollback. */
  void release() {
    undo(locks);
    undo(settings);
  }

  private void undo(Deque<Undo> changes) {
    try {
      while (!changes.isEmpty()) {
        changes.pop().run();
      }
    } catch (SQLException refused) {
      LOG.debug("ending a connection whose session cannot be restored", refused);
      try {
        connection.abort(Runnable::run);
      } catch (SQLException ended) {
        LOG.debug("the connection has ended", ended);
      }
    }
  }
}
