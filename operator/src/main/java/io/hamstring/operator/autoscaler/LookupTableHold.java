package io.hamstring.operator.autoscaler;

import io.hamstring.operator.autoscaler.ScalingDecision.ScalingReason;
import java.time.Instant;

/**
 * Keeps the autoscaler from adding workers while a stage waits for a lookup table, because each new
 * worker would wait for the same table. Scaling down stays possible.
 */
final class LookupTableHold {

  private LookupTableHold() {}

  /**
   * The decision for a stage that waited for a table while its load was measured. The measurement
   * reflects the wait and not the workers' speed, so the known rate is kept.
   */
  static ScalingDecision apply(ScalingDecision before, ScalingDecision byLoad, Instant now) {
    return switch (byLoad.reason()) {
      case GREW, STATE_GREW, AT_MAXIMUM ->
          before
              .fewerNeeded(null, 0)
              .unchanged(
                  ScalingReason.HELD_BY_TABLE,
                  "the stage is waiting for a lookup table, and additional workers would wait too",
                  now);
      default ->
          byLoad.workerRate() == null
              ? byLoad
              : byLoad.withMeasurements(before.workerRate(), byLoad.unsettledSince());
    };
  }
}
