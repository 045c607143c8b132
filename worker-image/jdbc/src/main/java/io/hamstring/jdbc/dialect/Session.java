package io.hamstring.jdbc.dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps a pooled connection, and undoes the session settings and locks that the sink has added to
 * it. These would otherwise remain after the transaction, and affect the user's application if it
 * shares the pool. If they cannot be undone, the connection is aborted.
 */
public final class Session {

  private static final Logger LOG = LoggerFactory.getLogger(Session.class);

  private final Connection connection;
  private final Deque<Undo> settings = new ArrayDeque<>();
  private final Deque<Undo> untilRelease = new ArrayDeque<>();

  /** Restores one session setting, or releases one lock. */
  interface Undo {
    void run() throws SQLException;
  }

  public Session(Connection connection) {
    this.connection = connection;
  }

  public Connection connection() {
    return connection;
  }

  void onRestore(Undo setting) {
    settings.push(setting);
  }

  /** Registers a lock or a setting that must last for the whole transaction. */
  void onRelease(Undo change) {
    untilRelease.push(change);
  }

  public void restoreSettings() {
    undo(settings);
  }

  /** Releases the locks and restores the settings. Must be called after the commit or rollback. */
  public void release() {
    undo(untilRelease);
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
