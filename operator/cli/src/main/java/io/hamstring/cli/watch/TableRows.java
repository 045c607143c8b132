package io.hamstring.cli.watch;

import io.hamstring.broker.RecordJson;
import java.io.IOException;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The rows of a lookup table, materialized from its topic's records. Not thread-safe. */
public final class TableRows {

  private final Predicate<byte[]> isWanted;
  private final SortedMap<byte[], Row> rows = new TreeMap<>(Arrays::compareUnsigned);

  /**
   * The latest record of a key in one partition.
   *
   * @param value null for a tombstone
   * @param other the same key in further partitions, or null
   */
  private record Row(byte[] value, long timestamp, int partition, Row other) {

    Row without(int replaced) {
      if (partition == replaced) {
        return other;
      }
      return other == null ? this : new Row(value, timestamp, partition, other.without(replaced));
    }

    /** Across partitions, the later timestamp wins, and then the higher partition. */
    Row winner() {
      var rival = other == null ? this : other.winner();
      boolean wins =
          timestamp == rival.timestamp ? partition >= rival.partition : timestamp > rival.timestamp;
      return wins ? this : rival;
    }
  }

  /** Creates an empty table that retains only the keys that {@code isWanted} accepts. */
  public TableRows(Predicate<byte[]> isWanted) {
    this.isWanted = isWanted;
  }

  /** Applies the next record of its partition. */
  public void apply(ConsumerRecord<byte[], byte[]> record) {
    if (record.key() != null && isWanted.test(record.key())) {
      rows.compute(
          record.key(),
          (_, earlier) ->
              new Row(
                  record.value(),
                  record.timestamp(),
                  record.partition(),
                  earlier == null ? null : earlier.without(record.partition())));
    }
  }

  /** Writes a line for each row, in the order of the keys. */
  public void write(StateEntries.LineWriter lines) throws IOException {
    for (var row : rows.entrySet()) {
      var value = row.getValue().winner().value();
      if (value != null) {
        lines.write(RecordJson.keyAndValue(row.getKey(), value).toString());
      }
    }
  }
}
