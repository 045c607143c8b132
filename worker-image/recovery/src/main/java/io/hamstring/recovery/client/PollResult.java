package io.hamstring.recovery.client;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.Partition;
import java.util.List;
import java.util.Map;

/**
 * The result of one poll.
 *
 * @param records new records by partition, in order
 * @param positions next positions of all partitions that advanced, with or without new records
 * @param outOfRange partitions whose position is not in the log, with that position
 * @param failures partitions whose next records cannot be read now; their position is unchanged
 */
public record PollResult(
    Map<Partition, List<InputRecord>> records,
    Map<Partition, Position> positions,
    Map<Partition, Long> outOfRange,
    Map<Partition, FetchFailure> failures) {

  public static final PollResult EMPTY = new PollResult(Map.of(), Map.of(), Map.of());

  /** Creates the result of a poll in which all partitions could be read. */
  public PollResult(
      Map<Partition, List<InputRecord>> records,
      Map<Partition, Position> positions,
      Map<Partition, Long> outOfRange) {
    this(records, positions, outOfRange, Map.of());
  }
}
