package io.hamstring.operator.telemetry;

import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * How long Kafka keeps the offsets and records of a stage.
 *
 * @param offsetsId changes if the stage gets another cluster, group or input; null if unknown
 * @param offsets how long a group without members keeps its offsets, or null if unknown
 * @param inputs retention of the input topics that are known to delete old records
 * @param outputs retention of the output topics in which records are known to expire based on the
 *     timestamps that the workers set
 * @param firstYoungOffsets for each partition with lag, the offset that separates the records that
 *     are {@linkplain #warningAge close to expiring} from the younger ones
 * @param inputsFromStages input topics that other stages of the pipeline write
 */
public record StageRetention(
    String offsetsId,
    Duration offsets,
    Map<String, Duration> inputs,
    Map<String, Duration> outputs,
    Map<Partition, Long> firstYoungOffsets,
    Set<String> inputsFromStages) {

  public static final StageRetention UNKNOWN =
      new StageRetention(null, null, Map.of(), Map.of(), Map.of(), Set.of());

  /** The age at which a record is close to expiring: four fifths of the retention. */
  public static Duration warningAge(Duration retention) {
    return retention.dividedBy(5).multipliedBy(4);
  }
}
