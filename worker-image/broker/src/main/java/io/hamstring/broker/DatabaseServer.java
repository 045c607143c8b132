package io.hamstring.broker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/** A server for SQL databases. */
public abstract class DatabaseServer extends ServerProcess {

  /** The JDBC URL of a database; it does not change when the server restarts. */
  public abstract String url(String database);

  /** A user with all privileges. */
  public abstract String user();

  public abstract void createDatabase(String name);

  /** Runs statements as {@link #user}. Returns one line per row, with | between the columns. */
  public abstract String query(String database, String sql);

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void delete(Path folder) {
    try (var files = Files.walk(folder)) {
      for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + folder, e);
    }
  }
}
