package io.hamstring.stage;

/**
 * What a consumer group has committed to Kafka for one input partition. An {@link
 * OffsetStoringProcessor} compares it with the offset that it has stored itself.
 *
 * @param topicId ID of the topic, or empty if it is not known
 * @param committedOffset Kafka has the results and dead letters of all records before it
 * @param deliveredOffset the offset after the last record that the stage has reported as {@link
 *     RecordOutcome#DELIVERED}, or 0; skipped records and markers of transactions do not move it
 * @param rewind the latest request that has moved the offset back
 * @param firstOffset where the stage has begun to deliver, or -1 if that is not known
 * @param givenUpOffset no record from this offset on was given up or skipped; 0 if none is known
 */
public record InputPosition(
    String group,
    Partition partition,
    String topicId,
    long committedOffset,
    long deliveredOffset,
    Rewind rewind,
    long firstOffset,
    long givenUpOffset) {

  /** A position whose first offset is not known, and before which no record was given up. */
  public InputPosition(
      String group,
      Partition partition,
      String topicId,
      long committedOffset,
      long deliveredOffset,
      Rewind rewind) {
    this(group, partition, topicId, committedOffset, deliveredOffset, rewind, -1, 0);
  }

  /** The position for a batch that was not read from Kafka. */
  public static InputPosition unknown(Partition partition, String topicId) {
    return new InputPosition("", partition, topicId, 0, 0, Rewind.NONE);
  }

  /**
   * A request to process records again.
   *
   * @param number greater than that of each earlier rewind of the partition
   * @param offset the first offset to process again
   */
  public record Rewind(long number, long offset) {

    /** No request has moved the offset back. */
    public static final Rewind NONE = new Rewind(0, 0);
  }
}
