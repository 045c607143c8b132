package io.hamstring.operator.symptom;

import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.ConfigSection;
import io.hamstring.contract.settings.WorkerSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The settings with which a stage deliberately delays records.
 *
 * @param batchTimeout how long an incomplete batch waits
 * @param maxRecordsPerSecond the limit of each worker, or 0
 * @param oldestFirst whether partitions wait for older records in others
 * @param maxWait how long records are allowed to wait beyond the batch timeout
 */
public record StagePace(
    Duration batchTimeout,
    int maxRecordsPerSecond,
    boolean oldestFirst,
    Optional<Duration> maxWait) {

  public static final StagePace UNLIMITED =
      new StagePace(Duration.ZERO, 0, false, Optional.empty());

  /**
   * Reads these values from a worker's settings. A batch timeout that is set only in the stage's
   * code is not included.
   */
  public static StagePace of(WorkerSettings settings, Optional<Duration> maxWait) {
    var stage = settings.stage();
    var timeout = settings.effectiveBatchLimits(BatchLimits.NONE).timeout();
    var own =
        ConfigSection.at("config", stage.config(), new ArrayList<>())
            .duration("batchTimeout", timeout);
    return new StagePace(
        Collections.max(List.of(timeout, own)),
        stage.recordLimits().maxRecordsPerSecond(),
        stage.oldestFirst(),
        maxWait);
  }

  /**
   * The longest time that a record is allowed to wait: the batch timeout plus {@code maxWait}.
   * Empty without {@code maxWait}.
   */
  Optional<Duration> waitLimit() {
    return maxWait.map(batchTimeout::plus);
  }
}
