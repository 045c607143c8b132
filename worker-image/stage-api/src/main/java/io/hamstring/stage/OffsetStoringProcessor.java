package io.hamstring.stage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * A stage that stores its offsets in an external system, in the same transaction as its results, so
 * that it can skip records that were already delivered. Requires per-partition ordering and cannot
 * be used with {@code parallelRecords}.
 *
 * <p>With each offset, the worker also commits the end offset of the delivered records. The stage
 * receives this value in an {@link InputPosition} and can use it to detect data loss in the
 * external system.
 */
public interface OffsetStoringProcessor extends StageProcessor<Void> {

  /**
   * Checks whether the external system has lost delivered records. The worker calls this method
   * periodically, even when idle, and possibly while batches are running on other threads.
   *
   * @param positions the positions of the worker's assigned partitions
   * @return a description of the loss and the recommended action, or empty if nothing was lost
   * @throws ProcessorUnavailableException if the external system is unavailable
   */
  Optional<String> findLostDeliveries(List<InputPosition> positions)
      throws ProcessorUnavailableException;

  /**
   * Returns the partitions with lost deliveries, each with the offset from which to reprocess. This
   * method has no side effects. The default implementation reports the offset as unknown.
   *
   * @throws ProcessorUnavailableException if the external system is unavailable
   */
  default List<DeliveryGap> findGaps(List<InputPosition> positions)
      throws ProcessorUnavailableException {
    var gaps = new ArrayList<DeliveryGap>();
    for (var position : positions) {
      if (findLostDeliveries(List.of(position)).isPresent()) {
        gaps.add(new DeliveryGap(position.partition(), OptionalLong.empty()));
      }
    }
    return gaps;
  }

  /**
   * Checks for stored offsets beyond the end of the log, for example after Kafka is restored from a
   * backup. New records reuse these offsets, so the stage would skip them. The worker calls this
   * method periodically, like {@link #findLostDeliveries}, and immediately when a partition is
   * assigned or an offset moves backward. The default implementation returns empty.
   *
   * @param highWatermarks queries the partition leaders on each call, omitting those that do not
   *     respond. The first result can come from a stale leader, so call it again before acting on a
   *     low value. Later results are verified with other brokers, and keep the lowest end offset
   *     that the leader reported.
   * @return a description of the affected offsets and the recommended action, or empty if there are
   *     none
   * @throws ProcessorUnavailableException if the external system is unavailable
   */
  default Optional<String> findTruncatedLogs(
      List<InputPosition> positions, Supplier<Map<Partition, Long>> highWatermarks)
      throws ProcessorUnavailableException {
    return Optional.empty();
  }

  /**
   * Gives the stage access to its input topics. The worker calls this method before {@link
   * #prepare}, and again whenever it replaces its Kafka clients. The default implementation does
   * nothing.
   */
  default void useInputLog(InputLog log) {}
}
