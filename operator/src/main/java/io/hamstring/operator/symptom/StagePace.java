package io.hamstring.operator.symptom;

import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.contract.settings.WorkerSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The settings with which a stage lets records wait on purpose.
 *
 * @param batchTimeout how long an incomplete batch waits
 * @param maxRecordsPerSecond the limit of each worker, or 0
 * @param oldestFirst whether partitions wait for older records in others
 */
public record StagePace(Duration batchTimeout, int maxRecordsPerSecond, boolean oldestFirst) {

  public static final StagePace UNLIMITED = new StagePace(Duration.ZERO, 0, false);

  /**
   * Reads these values from a worker's settings. They lack a batch timeout that only the stage's
   * code sets.
   */
  public static StagePace of(WorkerSettings settings) {
    var stage = settings.stage();
    var timeout = settings.effectiveBatchLimits(BatchLimits.NONE).timeout();
    var own =
        ConfigSection.at("config", stage.config(), new ArrayList<>())
            .duration("batchTimeout", timeout);
    return new StagePace(
        Collections.max(List.of(timeout, own)),
        stage.recordLimits().maxRecordsPerSecond(),
        stage.oldestFirst());
  }
}
