package io.hamstring.recovery.partition;

import io.hamstring.contract.records.ReplayMetadata;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.Partition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The text that Kafka stores with a committed offset, for the next owner of the partition. It has
 * the form {@code key=value}, separated by spaces. Text of other programs is ignored.
 *
 * @param clusterId ID of the Kafka cluster, or empty; tools such as MirrorMaker copy offsets with
 *     this text to other clusters
 * @param topicId ID of the topic, or empty; a recreated topic has another one
 * @param initialPartitionCount number of partitions when the group started, or 0; higher partitions
 *     were added later
 * @param lookBackFrom records before this offset are not replayed, because one of them is a poison
 *     record
 * @param requests the keys that the operator writes for {@code spec.replays}, or empty; they keep a
 *     request from running twice
 */
public record OffsetMetadata(
    String clusterId,
    String topicId,
    int initialPartitionCount,
    CrashMark crashMark,
    long lookBackFrom,
    String requests,
    Deliveries deliveries,
    SeriesMark series) {

  public static final OffsetMetadata NONE = new OffsetMetadata("", "", 0, CrashMark.NONE, 0);

  /** Creates the metadata of a group that has had no request. */
  public OffsetMetadata(
      String clusterId,
      String topicId,
      int initialPartitionCount,
      CrashMark crashMark,
      long lookBackFrom) {
    this(
        clusterId,
        topicId,
        initialPartitionCount,
        crashMark,
        lookBackFrom,
        "",
        Deliveries.NONE,
        SeriesMark.NONE);
  }

  public static OffsetMetadata parse(String metadata) {
    Map<String, String> values = new HashMap<>();
    for (var pair : metadata.split(" ")) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        values.put(pair.substring(0, equals), pair.substring(equals + 1));
      }
    }
    return new OffsetMetadata(
        values.getOrDefault("cluster", ""),
        values.getOrDefault("topic", ""),
        (int) number(values.get("of"), 9),
        crashMark(values),
        number(values.get("from"), 18),
        ReplayMetadata.requestsIn(metadata),
        new Deliveries(firstOffset(values.get("first")), number(values.get("delivered"), 18)),
        new SeriesMark(
            (int) Math.min(Integer.MAX_VALUE, number(values.get("consecutive"), 10)),
            values.getOrDefault("limited", "")));
  }

  private static long firstOffset(String text) {
    if (text == null) {
      return Deliveries.NOT_BEGUN;
    }
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : Deliveries.UNKNOWN;
  }

  /** Earlier releases write {@code starts} and {@code attempt}, and ignore the other keys. */
  private static CrashMark crashMark(Map<String, String> values) {
    return new CrashMark(
        values.getOrDefault("owner", ""),
        (int) number(values.getOrDefault("crashes", values.get("starts")), 9),
        (int) number(values.getOrDefault("failed", values.get("attempt")), 9),
        values.containsKey("attempting"),
        values.containsKey("record") ? number(values.get("record"), 18) : -1,
        values.containsKey("tried") ? List.of(values.get("tried").split(",")) : List.of());
  }

  private static long number(String text, int digits) {
    return text != null && text.matches("\\d{1," + digits + "}") ? Long.parseLong(text) : 0;
  }

  public String encoded() {
    var text = new StringBuilder();
    append(text, "cluster", clusterId);
    append(text, "topic", topicId);
    append(text, "of", initialPartitionCount == 0 ? "" : Integer.toString(initialPartitionCount));
    append(text, "from", lookBackFrom == 0 ? "" : Long.toString(lookBackFrom));
    append(text, "owner", crashMark.owner());
    append(text, "crashes", crashMark.crashes() == 0 ? "" : Integer.toString(crashMark.crashes()));
    append(
        text,
        "failed",
        crashMark.failedAttempts() == 0 ? "" : Integer.toString(crashMark.failedAttempts()));
    append(text, "attempting", crashMark.isAttempting() ? "1" : "");
    append(
        text,
        "record",
        crashMark.recordOffset() < 0 ? "" : Long.toString(crashMark.recordOffset()));
    append(text, "tried", String.join(",", crashMark.triedBy()));
    if (deliveries.first() != Deliveries.NOT_BEGUN) {
      append(text, "first", deliveries.first() < 0 ? "unknown" : Long.toString(deliveries.first()));
    }
    append(text, "delivered", deliveries.end() == 0 ? "" : Long.toString(deliveries.end()));
    append(text, "consecutive", series.count() == 0 ? "" : Integer.toString(series.count()));
    append(text, "limited", series.limited());
    return requests.isEmpty() ? text.toString() : (text + " " + requests).strip();
  }

  /** Describes the offset that has this metadata to its stage. */
  public InputPosition positionAt(String group, Partition partition, long offset) {
    return new InputPosition(
        group,
        partition,
        topicId,
        offset,
        deliveries.end(),
        rewind(),
        Math.max(-1, deliveries.first()),
        lookBackFrom);
  }

  /** The latest request that has moved the offset back. */
  InputPosition.Rewind rewind() {
    return requests.isEmpty()
        ? InputPosition.Rewind.NONE
        : ReplayMetadata.rewindIn(requests)
            .map(rewind -> new InputPosition.Rewind(rewind.number(), rewind.offset()))
            .orElse(InputPosition.Rewind.NONE);
  }

  public OffsetMetadata with(Deliveries later) {
    return new OffsetMetadata(
        clusterId,
        topicId,
        initialPartitionCount,
        crashMark,
        lookBackFrom,
        requests,
        later,
        series);
  }

  public OffsetMetadata with(SeriesMark later) {
    return new OffsetMetadata(
        clusterId,
        topicId,
        initialPartitionCount,
        crashMark,
        lookBackFrom,
        requests,
        deliveries,
        later);
  }

  private static void append(StringBuilder text, String key, String value) {
    if (!value.isEmpty()) {
      text.append(text.length() == 0 ? "" : " ").append(key).append('=').append(value);
    }
  }

  /**
   * Whether the offset belongs to an older topic with the same name, as far as the IDs are known.
   * An offset from another cluster was translated for this one.
   */
  boolean isOfAnotherTopic(String cluster, String topic) {
    return !isOfAnotherCluster(cluster)
        && !topic.isEmpty()
        && !topicId.isEmpty()
        && !topic.equals(topicId);
  }

  boolean isOfAnotherCluster(String cluster) {
    return !clusterId.isEmpty() && !clusterId.equals(cluster);
  }

  OffsetMetadata with(CrashMark mark) {
    return new OffsetMetadata(
        clusterId,
        topicId,
        initialPartitionCount,
        mark,
        lookBackFrom,
        requests,
        deliveries,
        series);
  }

  /** With the poison records and the deliveries of an earlier offset that is not committed. */
  public OffsetMetadata continuing(OffsetMetadata earlier) {
    return new OffsetMetadata(
        clusterId,
        topicId,
        initialPartitionCount,
        crashMark,
        earlier.lookBackFrom,
        requests,
        earlier.deliveries,
        earlier.series);
  }

  /** The record at {@code offset} is a poison record. */
  public OffsetMetadata afterPoison(long offset) {
    return new OffsetMetadata(
        clusterId,
        topicId,
        initialPartitionCount,
        crashMark,
        offset + 1,
        requests,
        deliveries,
        series);
  }

  OffsetMetadata withTopic(String cluster, String topic, int partitionCount) {
    return new OffsetMetadata(
        cluster, topic, partitionCount, crashMark, lookBackFrom, requests, deliveries, series);
  }

  /**
   * The metadata to continue with in this topic. What was stored in another cluster says nothing
   * about the records of this one.
   */
  OffsetMetadata inTopic(String cluster, String topic, int partitionCount) {
    int count = initialPartitionCount > 0 ? initialPartitionCount : partitionCount;
    return (isOfAnotherCluster(cluster)
            ? new OffsetMetadata(
                "", "", 0, CrashMark.NONE, 0, requests, Deliveries.NONE, SeriesMark.NONE)
            : this)
        .withTopic(cluster, topic.isEmpty() ? topicId : topic, count);
  }
}
