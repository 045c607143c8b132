package io.hamstring.stage;

/**
 * The position that a consumer group has committed to Kafka for one input partition. An {@link
 * OffsetStoringProcessor} compares this position with its externally stored offset.
 *
 * @param topicId the topic ID, or empty if unknown
 * @param committedOffset the offset before which all results and dead letters are committed to
 *     Kafka
 * @param deliveredOffset the offset after the last record reported as {@link
 *     RecordOutcome#DELIVERED}, or 0; skipped records and transaction markers do not advance it
 * @param rewind the most recent rewind request
 * @param firstOffset the offset at which the stage started delivering, or -1 if unknown
 * @param givenUpOffset an offset above all dead-lettered or skipped records; 0 if none is known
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

  /** Creates a position with an unknown first offset and no dead-lettered or skipped records. */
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
   * A request to reprocess records.
   *
   * @param number a number that increases with each rewind of the partition
   * @param offset the first offset to reprocess
   */
  public record Rewind(long number, long offset) {

    /** Indicates that the partition has never been rewound. */
    public static final Rewind NONE = new Rewind(0, 0);
  }
}
