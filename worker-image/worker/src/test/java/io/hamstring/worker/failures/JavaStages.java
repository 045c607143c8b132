package io.hamstring.worker.failures;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.jdbc.JdbcRecordWriter;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordConflictException;
import io.hamstring.stage.RecordOutput;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.StateStore;
import io.hamstring.stage.StatefulRecordProcessor;
import io.hamstring.stage.UndecidedFailureException;
import io.hamstring.worker.failures.Service.Ending;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * The user's code of the kinds of stage in Java. Each first writes its result and then calls the
 * service, so that each failure has something to undo. {@code failures/stage.py} does the same.
 */
public final class JavaStages {

  private JavaStages() {}

  /** Writes the record's number. */
  public static final class Copy implements RecordProcessor {

    @Override
    public void process(InputRecord record, RecordOutput output) throws IOException {
      output.send(record.key(), "[" + record.text() + ",0]");
      callAndEnd(record, output);
    }
  }

  /** Also writes how many records its key has had. */
  public static final class Count implements StatefulRecordProcessor {

    @Override
    public void process(InputRecord record, StateStore store, RecordOutput output)
        throws IOException {
      var stored = store.getText(record.keyText());
      int count = stored == null ? 1 : Integer.parseInt(stored) + 1;
      store.putText(record.keyText(), String.valueOf(count));
      output.send(record.key(), "[" + record.text() + "," + count + "]");
      callAndEnd(record, output);
    }
  }

  /** Counts in a table, and lets the database raise the errors. */
  public static final class Insert implements JdbcRecordWriter {

    private static final String INSERT =
        """
        INSERT INTO results SELECT ?, ?, ?::int, count(*) + 1
        FROM results WHERE topic = ? AND key = ?""";

    @Override
    public void write(InputRecord record, Connection connection) throws SQLException {
      var topic = record.partition().topic();
      try (var insert = connection.prepareStatement(INSERT);
          var raise = connection.createStatement()) {
        int index = 0;
        for (var text :
            new String[] {topic, record.keyText(), record.text(), topic, record.keyText()}) {
          insert.setString(++index, text);
        }
        insert.executeUpdate();
        var ending = call(record);
        switch (ending) {
          case REJECTED -> raise.execute(raising("P0001"));
          case CONFLICT -> raise.execute(raising("23503"));
          case TIMED_OUT -> raise.execute(raising("57014"));
          case UNDECIDED -> raise.execute(raising("U0001"));
          default -> end(ending, record);
        }
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }

    private static String raising(String state) {
      return "DO $$ BEGIN RAISE 'the service says no' USING ERRCODE = '" + state + "'; END $$";
    }
  }

  /** The header names the service, so that the classes need no settings. */
  private static Ending call(InputRecord record) throws IOException {
    return Service.call(new String(record.headers().get(0).value(), UTF_8), record.text());
  }

  private static void callAndEnd(InputRecord record, RecordOutput output) throws IOException {
    var ending = call(record);
    if (ending == Ending.OVERSIZED) {
      output.send(record.key(), new byte[1 << 20]);
    } else {
      end(ending, record);
    }
  }

  private static void end(Ending ending, InputRecord record) throws IOException {
    var reason = "the service says no";
    switch (ending) {
      case OK -> {}
      case MALFORMED -> throw new AssertionError(Long.parseLong("-"));
      case TRY_LATER ->
          URI.create(new String(record.headers().get(1).value(), UTF_8))
              .toURL()
              .openStream()
              .close();
      case REJECTED -> throw new RecordRejectedException(reason);
      case CONFLICT -> throw new RecordConflictException(reason, null);
      case TIMED_OUT -> throw new SocketTimeoutException(reason);
      case UNDECIDED -> throw new UndecidedFailureException(reason, null);
      case REFUSED -> throw new ConnectException(reason);
      default -> throw new IllegalStateException(reason);
    }
  }
}
