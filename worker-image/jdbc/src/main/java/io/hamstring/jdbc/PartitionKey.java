package io.hamstring.jdbc;

import io.hamstring.stage.InputPosition;
import io.hamstring.stage.OriginalRecord;
import java.util.ArrayList;
import java.util.List;

/** Names the rows of a partition in the sink's tables. */
record PartitionKey(String group, String topicId, int number) {

  static final String COLUMNS = "group_id, topic_id, partition_number";
  static final String DEFINITIONS =
      "group_id VARCHAR(255) NOT NULL, topic_id VARCHAR(64) NOT NULL,"
          + " partition_number INTEGER NOT NULL";
  static final String MATCHES = "group_id = ? AND topic_id = ? AND partition_number = ?";

  static PartitionKey of(InputPosition position) {
    return new PartitionKey(position.group(), position.topicId(), position.partition().number());
  }

  static PartitionKey of(OriginalRecord original) {
    return new PartitionKey(original.group(), original.topicId(), original.partition());
  }

  /**
   * The key of the rejections whose dead letters Kafka has. Workers of earlier releases would
   * delete them under the partition's own key.
   */
  PartitionKey committed() {
    return new PartitionKey(group, topicId + ":dead", number);
  }

  /** The key of the offsets that Kafka no longer had. */
  PartitionKey gone() {
    return new PartitionKey(group, topicId + ":gone", number);
  }

  /** Workers of different releases must get the same name. */
  String lockName() {
    return topicId + "-" + number + " in " + group;
  }

  /** A statement whose last parameters are this key. */
  BoundStatement in(String sql, Object... values) {
    var all = new ArrayList<>(List.of(values));
    all.addAll(List.of(group, topicId, number));
    return new BoundStatement(sql, all);
  }
}
