package io.hamstring.jdbc.stage;

import io.hamstring.jdbc.dialect.BoundStatement;
import io.hamstring.jdbc.dialect.Decimal;
import io.hamstring.jdbc.dialect.Dialect;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The types to which PostgreSQL converts the parameters of a statement. It reads each value as
 * text, and silently misreads two kinds: the digits of an epoch time as a date, and Base64 as the
 * bytes of its characters.
 *
 * @param names the base type of each parameter; empty for other databases
 */
record ParameterTypes(List<String> names) {

  /** Digits that PostgreSQL reads as a date with a year of five or more digits. */
  private static final Pattern EPOCH_TEXT = Pattern.compile("\\d{9,}+(\\.\\d++)?");

  /** Asks the server. The result is valid only until a column's type changes. */
  static ParameterTypes of(NamedStatement statement, Connection connection) throws SQLException {
    var names = new ArrayList<String>();
    if (Dialect.of(connection) == Dialect.POSTGRESQL) {
      try (var prepared = connection.prepareStatement(statement.sql())) {
        var types = prepared.getParameterMetaData();
        for (int number = 1; number <= types.getParameterCount(); number++) {
          var name = types.getParameterTypeName(number);
          boolean isDomain = types.getParameterType(number) == Types.DISTINCT;
          names.add(isDomain ? baseTypeOf(name, connection) : name);
        }
      }
    }
    return new ParameterTypes(names);
  }

  /** A domain has the output function of its base type, even through other domains. */
  private static String baseTypeOf(String domain, Connection connection) throws SQLException {
    var sql =
        """
        SELECT base.typname FROM pg_type own JOIN pg_type base USING (typoutput)
        WHERE own.oid = to_regtype(?) AND base.typtype = 'b' LIMIT 1""";
    var quoted = domain.startsWith("\"") ? domain : '"' + domain + '"';
    return new BoundStatement(sql, List.of(quoted))
        .query(connection, row -> row.getString(1)).stream().findFirst().orElse(domain);
  }

  /**
   * Explains how the database would misread a value, and which conversion to write instead.
   *
   * @param index the parameter's position in the statement, starting at 0
   * @param isFromJson whether the value is encoded for JSON, rather than the record's own bytes
   * @return empty if the value is read correctly
   */
  Optional<String> misreading(int index, Parameter parameter, Object value, boolean isFromJson) {
    var type = names.isEmpty() ? "" : names.get(index);
    boolean isNumber = value instanceof Long || value instanceof Decimal;
    boolean isEpoch = (isNumber && !isBasicDate(value)) || isEpochText(value);
    var remedy =
        switch (type) {
          case "timestamp", "timestamptz" ->
              isEpoch
                  ? "is a number, whose digits PostgreSQL would read as a date; write to_timestamp(%1$s) for seconds since 1970, or to_timestamp(%1$s::numeric / 1000) for milliseconds"
                  : null;
          case "date" ->
              isEpoch
                  ? "is a number, whose digits PostgreSQL would read as a date; write to_timestamp(%1$s) for seconds since 1970, or date '1970-01-01' + %1$s::int for days"
                  : null;
          case "time", "timetz" ->
              isNumber
                  ? "is a number, whose digits PostgreSQL would read as hours and minutes; write time '00:00' + %1$s * interval '1 millisecond' for milliseconds since midnight"
                  : null;
          case "bytea" ->
              isFromJson && value instanceof String text && !isBytes(text)
                  ? "is text, whose characters PostgreSQL would store in the bytea; write decode(%1$s, 'base64') for Base64, or convert_to(%1$s, 'UTF8') for the text itself"
                  : null;
          default -> null;
        };
    return Optional.ofNullable(remedy).map(text -> text.formatted(parameter.text()));
  }

  private static boolean isEpochText(Object value) {
    return value instanceof String text && EPOCH_TEXT.matcher(text).matches();
  }

  /** Whether a number has the eight digits of a date such as 20260301. */
  private static boolean isBasicDate(Object value) {
    return value instanceof Long number && number >= 10_000_000 && number <= 99_999_999;
  }

  /** Whether the text is empty or in PostgreSQL's hex format, so that it has only one meaning. */
  private static boolean isBytes(String text) {
    return text.isEmpty() || text.startsWith("\\x");
  }
}
