package io.hamstring.jdbc.offsets;

import io.hamstring.jdbc.dialect.BoundStatement;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.OriginalRecord;
import java.util.ArrayList;
import java.util.List;

/** Identifies a partition's rows in the sink's tables. */
public record PartitionKey(String group, String topicId, int number) {

  static final String COLUMNS = "group_id, topic_id, partition_number";
  static final String DEFINITIONS =
      "group_id VARCHAR(255) NOT NULL, topic_id VARCHAR(64) NOT NULL,"
          + " partition_number INTEGER NOT NULL";
  static final String MATCHES = "group_id = ? AND topic_id = ? AND partition_number = ?";

  public static PartitionKey of(InputPosition position) {
    return new PartitionKey(position.group(), position.topicId(), position.partition().number());
  }

  static PartitionKey of(OriginalRecord original) {
    return new PartitionKey(original.group(), original.topicId(), original.partition());
  }

  /**
   * The key for rejections whose dead letters are committed to Kafka. A separate key is required,
   * because workers of earlier releases delete such rejections under the partition's normal key.
   */
  PartitionKey committed() {
    return new PartitionKey(group, topicId + ":dead", number);
  }

  /** The key for the offset range that Kafka lost in a log truncation. */
  PartitionKey gone() {
    return new PartitionKey(group, topicId + ":gone", number);
  }

  /** The key for the {@link Fingerprint} of the last applied record. */
  PartitionKey lastRecord() {
    return new PartitionKey(group, topicId + ":last", number);
  }

  /**
   * The name of the partition's lock. It must not change, because workers of different releases
   * must use the same name.
   */
  public String lockName() {
    return topicId + "-" + number + " in " + group;
  }

  /** Binds a statement whose parameters are {@code values}, followed by this key's columns. */
  BoundStatement in(String sql, Object... values) {
    var all = new ArrayList<>(List.of(values));
    all.addAll(List.of(group, topicId, number));
    return new BoundStatement(sql, all);
  }
}
