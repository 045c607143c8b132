package io.hamstring.jdbc.sink;

import io.hamstring.jdbc.dialect.DatabaseFailure;
import io.hamstring.jdbc.dialect.SqlFailures;
import io.hamstring.jdbc.dialect.SqlMessages;
import io.hamstring.jdbc.offsets.SinkTables;
import io.hamstring.jdbc.offsets.SinkTables.Definition;
import io.hamstring.jdbc.transaction.Transaction;
import io.hamstring.stage.ProcessorUnavailableException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/**
 * Creates the sink's tables if they are missing. It checks first, so that a database user without
 * the CREATE privilege can use existing tables. Several workers can do this at the same time.
 */
public record TableProvisioner(DataSource dataSource, SinkTables tables, Duration timeout) {

  public void createMissing() throws SQLException, ProcessorUnavailableException {
    var dialect = Transaction.run(dataSource, timeout, Transaction::dialect);
    for (var table : tables.definitions()) {
      if (whyUnusable(table).isPresent()) {
        create(table, dialect.tableOptions());
      }
      Transaction.run(
          dataSource,
          timeout,
          transaction -> {
            dialect.checkTable(transaction.connection(), table.name());
            return null;
          });
    }
  }

  private void create(Definition table, String options)
      throws SQLException, ProcessorUnavailableException {
    try {
      execute(table.ddl() + options);
    } catch (SQLException refused) {
      var cause = SqlFailures.kindOf(refused);
      if (cause != DatabaseFailure.REFUSED && cause != DatabaseFailure.MISCONFIGURED) {
        throw refused;
      }
      // Another worker may have created it meanwhile.
      var unusable = whyUnusable(table);
      if (unusable.isPresent()) {
        var ddl =
            tables.definitions().stream()
                .map(each -> each.ddl() + options)
                .collect(Collectors.joining("; "));
        throw DatabaseFailure.MISCONFIGURED.exception(
            "cannot create the table %s: %s. Run this, and grant SELECT, INSERT, UPDATE and DELETE on both tables: %s;"
                .formatted(table.name(), SqlMessages.whole(refused), ddl),
            unusable.get());
      }
    }
  }

  private Optional<SQLException> whyUnusable(Definition table) throws SQLException {
    try {
      execute(table.probe());
      return Optional.empty();
    } catch (SQLException failure) {
      if (SqlFailures.isMissingTable(failure)) {
        return Optional.of(failure);
      }
      throw failure;
    }
  }

  private void execute(String sql) throws SQLException {
    Transaction.run(
        dataSource,
        timeout,
        transaction -> {
          transaction.dialect().beginCheck(transaction.session());
          try (var statement = transaction.connection().createStatement()) {
            return statement.execute(sql);
          }
        });
  }
}
