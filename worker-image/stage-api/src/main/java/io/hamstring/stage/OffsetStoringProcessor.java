package io.hamstring.stage;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * A stage that stores its offsets in another system, in the same transaction as its results, so
 * that it can leave out the records that it has delivered before. It needs the records of each
 * partition in order, so {@code parallelRecords} is refused.
 *
 * <p>The worker commits the end of the delivered records with each offset. The stage gets it back
 * in an {@link InputPosition}, and can so notice that the other system has lost deliveries.
 */
public interface OffsetStoringProcessor extends StageProcessor<Void> {

  /**
   * Looks for deliveries that the other system no longer has. The worker calls it regularly, also
   * while no records arrive. Batches may run on other threads at the same time.
   *
   * @param positions those of the worker's partitions
   * @return what is lost and what the user can do, or empty if nothing is lost
   * @throws ProcessorUnavailableException if the other system cannot be asked
   */
  Optional<String> findLostDeliveries(List<InputPosition> positions)
      throws ProcessorUnavailableException;

  /**
   * The partitions that have lost deliveries, each with the offset from which the stage has to read
   * again. It changes nothing. By default, that offset is not known.
   *
   * @throws ProcessorUnavailableException if the other system cannot be asked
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
   * Looks for stored offsets beyond the end of their log, as after a restore of Kafka. New records
   * reuse such offsets, so the stage would leave them out. The worker calls it like {@link
   * #findLostDeliveries}, and at once when it gets a partition or an offset goes back. By default,
   * it finds nothing.
   *
   * @param highWatermarks asks the leaders at each call, and leaves out those that do not answer.
   *     The first result can come from a stale leader, so call it again before acting on a low
   *     value. Later results are verified with other brokers, and keep the lowest end that the
   *     leader reported.
   * @return what is ahead and what the user can do, or empty if nothing is
   * @throws ProcessorUnavailableException if the other system cannot be asked
   */
  default Optional<String> findTruncatedLogs(
      List<InputPosition> positions, Supplier<Map<Partition, Long>> highWatermarks)
      throws ProcessorUnavailableException {
    return Optional.empty();
  }
}
