package io.hamstring.contract.offsets;

import java.util.List;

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
 *     request from running twice. Also contains the other keys that a commit copies verbatim.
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

  public static final OffsetMetadata NONE =
      new OffsetMetadata("", "", 0, CrashMark.NONE, 0, "", Deliveries.NONE, SeriesMark.NONE);

  public static OffsetMetadata parse(String metadata) {
    var fields = MetadataFields.parse(metadata);
    return new OffsetMetadata(
        fields.text(MetadataKey.CLUSTER),
        fields.text(MetadataKey.TOPIC),
        count(fields, MetadataKey.PARTITION_COUNT),
        crashMark(fields),
        fields.number(MetadataKey.LOOK_BACK_FROM).orElse(0L),
        fields.after(OffsetChange.COMMIT).encoded(),
        new Deliveries(firstOffset(fields), fields.number(MetadataKey.DELIVERED).orElse(0L)),
        new SeriesMark(
            (int)
                Math.min(Integer.MAX_VALUE, fields.number(MetadataKey.CONSECUTIVE, 10).orElse(0L)),
            fields.text(MetadataKey.LIMITED),
            fields.has(MetadataKey.TOLERATED)));
  }

  private static long firstOffset(MetadataFields fields) {
    return fields.has(MetadataKey.FIRST)
        ? fields.number(MetadataKey.FIRST).orElse(Deliveries.UNKNOWN)
        : Deliveries.NOT_BEGUN;
  }

  private static CrashMark crashMark(MetadataFields fields) {
    return new CrashMark(
        fields.text(MetadataKey.OWNER),
        count(
            fields,
            fields.has(MetadataKey.CRASHES) ? MetadataKey.CRASHES : MetadataKey.LEGACY_CRASHES),
        count(
            fields,
            fields.has(MetadataKey.FAILED) ? MetadataKey.FAILED : MetadataKey.LEGACY_FAILED),
        fields.has(MetadataKey.ATTEMPTING),
        fields.has(MetadataKey.RECORD) ? fields.number(MetadataKey.RECORD).orElse(0L) : -1,
        fields.get(MetadataKey.TRIED).map(tried -> List.of(tried.split(","))).orElse(List.of()),
        fields.text(MetadataKey.TIMER));
  }

  private static int count(MetadataFields fields, MetadataKey key) {
    return fields.number(key, 9).orElse(0L).intValue();
  }

  public String encoded() {
    long record = crashMark.recordOffset();
    var fields =
        new MetadataFields()
            .putUnlessEmpty(MetadataKey.CLUSTER, clusterId)
            .putUnlessEmpty(MetadataKey.TOPIC, topicId)
            .putUnlessZero(MetadataKey.PARTITION_COUNT, initialPartitionCount)
            .putUnlessZero(MetadataKey.LOOK_BACK_FROM, lookBackFrom)
            .putUnlessEmpty(MetadataKey.OWNER, crashMark.owner())
            .putUnlessZero(MetadataKey.CRASHES, crashMark.crashes())
            .putUnlessZero(MetadataKey.FAILED, crashMark.failedAttempts())
            .putUnlessZero(MetadataKey.ATTEMPTING, crashMark.isAttempting() ? 1 : 0)
            .putUnlessEmpty(MetadataKey.RECORD, record < 0 ? "" : Long.toString(record))
            .putUnlessEmpty(MetadataKey.TIMER, crashMark.timer())
            .putUnlessEmpty(MetadataKey.TRIED, String.join(",", crashMark.triedBy()));
    long first = deliveries.first();
    if (first != Deliveries.NOT_BEGUN) {
      fields.put(MetadataKey.FIRST, first < 0 ? "unknown" : Long.toString(first));
    }
    fields
        .putUnlessZero(MetadataKey.DELIVERED, deliveries.end())
        .putUnlessZero(MetadataKey.CONSECUTIVE, series.count())
        .putUnlessEmpty(MetadataKey.LIMITED, series.limited())
        .putUnlessZero(MetadataKey.TOLERATED, series.hasUnproven() ? 1 : 0);
    return MetadataFields.join(fields.encoded(), requests);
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

  /**
   * Whether the offset belongs to an older topic with the same name, as far as the IDs are known.
   * An offset from another cluster was translated for this one.
   */
  public boolean isOfAnotherTopic(String cluster, String topic) {
    return !isOfAnotherCluster(cluster)
        && !topic.isEmpty()
        && !topicId.isEmpty()
        && !topic.equals(topicId);
  }

  public boolean isOfAnotherCluster(String cluster) {
    return !clusterId.isEmpty() && !clusterId.equals(cluster);
  }

  public OffsetMetadata with(CrashMark mark) {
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

  /** The ID of the timer that a replay request skips, or empty. */
  public String skippedTimer() {
    return requests.contains(MetadataKey.SKIPPED_TIMER.text())
        ? MetadataFields.parse(requests).text(MetadataKey.SKIPPED_TIMER)
        : "";
  }

  /** Drops the request to skip a timer, so that it cannot apply to a later timer with that ID. */
  public OffsetMetadata withoutSkippedTimer() {
    if (skippedTimer().isEmpty()) {
      return this;
    }
    var rest = MetadataFields.parse(requests);
    rest.remove(MetadataKey.SKIPPED_TIMER);
    return new OffsetMetadata(
        clusterId,
        topicId,
        initialPartitionCount,
        crashMark,
        lookBackFrom,
        rest.encoded(),
        deliveries,
        series);
  }

  public OffsetMetadata withTopic(String cluster, String topic, int partitionCount) {
    return new OffsetMetadata(
        cluster, topic, partitionCount, crashMark, lookBackFrom, requests, deliveries, series);
  }

  /**
   * The metadata to continue with in this topic. What was stored in another cluster says nothing
   * about the records of this one.
   */
  public OffsetMetadata inTopic(String cluster, String topic, int partitionCount) {
    int count = initialPartitionCount > 0 ? initialPartitionCount : partitionCount;
    return (isOfAnotherCluster(cluster)
            ? new OffsetMetadata(
                "", "", 0, CrashMark.NONE, 0, requests, Deliveries.NONE, SeriesMark.NONE)
            : this)
        .withTopic(cluster, topic.isEmpty() ? topicId : topic, count);
  }
}
