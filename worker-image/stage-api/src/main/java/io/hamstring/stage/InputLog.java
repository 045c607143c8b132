package io.hamstring.stage;

import java.util.List;

/**
 * Reads the stage's input topics outside its consumer group, so that an {@link
 * OffsetStoringProcessor} can verify its stored offsets. Each call connects to Kafka and blocks.
 */
public interface InputLog {

  /** What a partition contains at an offset. */
  sealed interface Entry {}

  /** A committed record. */
  record Committed(InputRecord record) implements Entry {}

  /** An offset without a committed record. */
  enum NoRecord implements Entry {
    /** A transaction marker or an aborted record. */
    NEVER_COMMITTED,
    /** Retention or compaction may have removed a record. */
    REMOVED
  }

  /** A partition that is not empty, with its log start offset. */
  record Backlog(String topicId, Partition partition, long firstOffset) {}

  /**
   * Reads one offset.
   *
   * @throws ProcessorUnavailableException if Kafka does not respond, or the partition's committed
   *     records end before the offset
   */
  Entry read(Partition partition, long offset)
      throws ProcessorUnavailableException, InterruptedException;

  /**
   * The existing records that the group would read at its first start. Empty if the group has
   * committed offsets, or does not start at the earliest offsets.
   *
   * @throws ProcessorUnavailableException if Kafka does not respond
   */
  List<Backlog> backlogOfNewGroup() throws ProcessorUnavailableException;
}
