package io.hamstring.clickhouse;

import static io.hamstring.clickhouse.SinkTable.ColumnType.COUNT;
import static io.hamstring.clickhouse.SinkTable.ColumnType.FLAG;
import static io.hamstring.clickhouse.SinkTable.ColumnType.OPTIONAL_TEXT;
import static io.hamstring.clickhouse.SinkTable.ColumnType.REAL;
import static io.hamstring.clickhouse.SinkTable.ColumnType.TEXT;
import static io.hamstring.clickhouse.SinkTable.ColumnType.TEXT_OR_EMPTY;
import static io.hamstring.clickhouse.SinkTable.ColumnType.TIME;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The monitoring tables, with HAMSTRING's columns and their SQL statements. */
enum SinkTable {
  ALERTS("src_ip suspicious_batch_id alert_timestamp overall_score domain_names result"),
  BATCH_TIMESTAMPS("batch_id instance_name stage status timestamp is_active message_count"),
  BATCH_TREE("batch_row_id batch_id parent_batch_row_id instance_name stage status timestamp"),
  FAILED_LOGLINES("message_text timestamp_in timestamp_failed reason_for_failure"),
  FILL_LEVELS("timestamp stage entry_type entry_count"),
  LOGLINE_TIMESTAMPS("logline_id stage status timestamp is_active"),
  LOGLINE_TO_BATCHES("logline_id batch_id timestamp"),
  LOGLINES("logline_id subnet_id timestamp src_ip additional_fields"),
  SERVER_LOG_TERMINAL_EVENTS("message_id stage status timestamp"),
  SERVER_LOG_TO_LOGLINE("message_id logline_id timestamp"),
  SERVER_LOGS("message_id timestamp_in message_text"),
  SERVER_LOGS_TIMESTAMPS("message_id event event_timestamp"),
  SUSPICIOUS_BATCH_TIMESTAMPS(
      "suspicious_batch_id src_ip instance_name stage status timestamp is_active message_count"),
  SUSPICIOUS_BATCHES_TO_BATCH("suspicious_batch_id batch_id timestamp");

  private final List<Column> columns;

  SinkTable(String columns) {
    this.columns = Stream.of(columns.split(" ")).map(Column::of).toList();
  }

  /** The type of a column, with its type in ClickHouse. */
  enum ColumnType {
    /** A required text. Lists and objects are stored as JSON. */
    TEXT("String"),
    /**
     * A text that is empty if it is missing. HAMSTRING writes null for a batch without a parent.
     */
    TEXT_OR_EMPTY("String"),
    OPTIONAL_TEXT("Nullable(String)"),
    /**
     * A timestamp, stored in two columns: whole seconds, and microseconds since 1970 in a column
     * with the suffix {@code _us}, because old servers have no finer type. If it is missing, the
     * record's own timestamp is used.
     */
    TIME("DateTime"),
    COUNT("UInt64"),
    REAL("Float64"),
    FLAG("UInt8");

    private final String sql;

    ColumnType(String sql) {
      this.sql = sql;
    }
  }

  /** A column whose value comes from the record. */
  record Column(String name, ColumnType type) {

    private static Column of(String name) {
      return new Column(
          name,
          switch (name) {
            case "is_active" -> FLAG;
            case "entry_count", "message_count" -> COUNT;
            case "overall_score" -> REAL;
            case "parent_batch_row_id" -> TEXT_OR_EMPTY;
            case "additional_fields", "reason_for_failure" -> OPTIONAL_TEXT;
            default -> name.contains("timestamp") ? TIME : TEXT;
          });
    }

    Stream<String> names() {
      return type == TIME ? Stream.of(name, micros()) : Stream.of(name);
    }

    String micros() {
      return name + "_us";
    }

    Stream<String> definitions() {
      var definition = name + " " + type.sql;
      return type == TIME ? Stream.of(definition, micros() + " Int64") : Stream.of(definition);
    }
  }

  /** The name of the view, which is HAMSTRING's table name. It shows every row once. */
  String viewName() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The name of the table that stores the rows. It may contain duplicates. */
  String tableName() {
    return viewName() + "_rows";
  }

  List<Column> columns() {
    return columns;
  }

  /** How long a row is kept, in hours after its record was written. */
  int retentionHours() {
    return this == ALERTS ? 30 * 24 : 6;
  }

  // The table is partitioned by day number, which does not depend on the server's time zone.
  // Duplicates are only merged within a partition.
  String createTable(String database) {
    return """
        CREATE TABLE IF NOT EXISTS %s.%s
        (topic_id String, topic_partition UInt32, topic_offset UInt64, written DateTime, %s)
        ENGINE = ReplacingMergeTree() PARTITION BY intDiv(toUInt32(written), %d)
        ORDER BY (topic_id, topic_partition, topic_offset)"""
        .formatted(
            database,
            tableName(),
            columns.stream().flatMap(Column::definitions).collect(Collectors.joining(", ")),
            SinkRow.SECONDS_A_DAY);
  }

  String createView(String database) {
    return "CREATE VIEW IF NOT EXISTS %s.%s AS SELECT %s FROM %s.%s FINAL"
        .formatted(database, viewName(), columnNames(), database, tableName());
  }

  /** The INSERT statement, to be followed by the rows. */
  String insert(String database) {
    return "INSERT INTO %s.%s (topic_id, topic_partition, topic_offset, written, %s) FORMAT JSONEachRow"
        .formatted(database, tableName(), columnNames());
  }

  private String columnNames() {
    return columns.stream().flatMap(Column::names).collect(Collectors.joining(", "));
  }

  static Optional<SinkTable> byName(String name) {
    return Stream.of(values()).filter(table -> table.viewName().equals(name)).findFirst();
  }
}
