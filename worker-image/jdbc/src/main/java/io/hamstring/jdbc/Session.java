package io.hamstring.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A borrowed connection, and the sink's changes to it that outlive a transaction. The pool may
 * belong to the user's application, so the connection is aborted if the changes cannot be undone.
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

  /** Releases the locks and restores the settings. Must be called after the commit or rollback. */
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
