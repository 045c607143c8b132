package io.hamstring.clickhouse;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.util.ArrayList;

/** Creates records of the monitoring topics in HAMSTRING's format. */
public final class TestMonitoringRows {

  /** The timestamp of the first record: 2025-06-01T12:00:00 UTC. */
  static final long START = 1_748_779_200_000L;

  private static final String ID = " \"3f0c1c6e-9c58-4b5e-8a0e-6a1d0f6f7a11\"";
  private static final String TIME = "\"2025-06-01 12:00:00.250000\"";

  /** One row per table, as HAMSTRING's stages write them. ID and TIME are replaced. */
  private static final String ROWS =
      """
      alerts {"src_ip": "10.0.0.1", "suspicious_batch_id": ID, "alert_timestamp": TIME, "overall_score": 0.75, "domain_names": "[\\"a.b\\"]", "result": "{}"}
      batch_timestamps {"batch_id": ID, "instance_name": "i", "stage": "x", "status": "waiting", "timestamp": TIME, "is_active": true, "message_count": 7}
      batch_tree {"batch_row_id": "r", "batch_id": ID, "parent_batch_row_id": null, "instance_name": "i", "stage": "x", "status": "completed", "timestamp": TIME}
      failed_loglines {"message_text": "m", "timestamp_in": TIME, "timestamp_failed": TIME, "reason_for_failure": null}
      fill_levels {"timestamp": TIME, "stage": "x", "entry_type": "total_loglines", "entry_count": 3}
      logline_timestamps {"logline_id": ID, "stage": "x", "status": "finished", "timestamp": TIME, "is_active": false}
      logline_to_batches {"logline_id": ID, "batch_id": ID}
      loglines {"logline_id": ID, "subnet_id": "10.0.0.0_24", "timestamp": TIME, "src_ip": "10.0.0.1", "additional_fields": "{}"}
      server_log_terminal_events {"message_id": ID, "stage": "x", "status": "failed", "timestamp": TIME}
      server_log_to_logline {"message_id": ID, "logline_id": ID}
      server_logs {"message_id": ID, "timestamp_in": TIME, "message_text": "t"}
      server_logs_timestamps {"message_id": ID, "event": "timestamp_out", "event_timestamp": TIME}
      suspicious_batch_timestamps {"suspicious_batch_id": ID, "src_ip": "10.0.0.1", "instance_name": "i", "stage": "x", "status": "in_process", "timestamp": TIME, "is_active": true, "message_count": 2}
      suspicious_batches_to_batch {"suspicious_batch_id": ID, "batch_id": ID}
      """;

  private TestMonitoringRows() {}

  /** A valid row of a table. */
  public static String of(String table) {
    return ROWS.lines()
        .filter(line -> line.startsWith(table + " "))
        .map(
            line ->
                line.substring(table.length() + 1).replace(" ID", ID).replace(" TIME", " " + TIME))
        .findFirst()
        .orElseThrow();
  }

  /** A row of {@code server_logs} with this message id. */
  public static String serverLog(String messageId) {
    return "{\"message_id\":\""
        + messageId
        + "\",\"timestamp_in\":"
        + TIME
        + ",\"message_text\":\"text of "
        + messageId
        + "\"}";
  }

  /** A batch for a table, with offsets from 100, one millisecond apart. */
  static Batch batch(String table, String... values) {
    return batchAt(table, START, 1, values);
  }

  /** The same with {@code apart} milliseconds between records. */
  static Batch batchAt(String table, long start, long apart, String... values) {
    var partition = new Partition(MonitoringTopics.of(table), 3);
    var records = new ArrayList<InputRecord>();
    for (int i = 0; i < values.length; i++) {
      records.add(
          new TestRecord(
              partition,
              100 + i,
              start + i * apart,
              values[i] == null ? null : values[i].getBytes(UTF_8)));
    }
    return new Batch(partition, records, "an-id");
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record TestRecord(Partition partition, long offset, long timestamp, byte[] value)
      implements InputRecord {

    @Override
    public byte[] key() {
      return null;
    }
  }
}
