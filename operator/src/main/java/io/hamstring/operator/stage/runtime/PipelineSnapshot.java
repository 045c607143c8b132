package io.hamstring.operator.stage.runtime;

import io.hamstring.operator.resources.PipelineObjects;
import io.hamstring.operator.resources.StageDeployment;
import io.hamstring.operator.stage.RolloutHistory;
import io.hamstring.operator.telemetry.ObservationWindow;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What one step knows about a running pipeline. Every decision of the step is based on it, so that
 * no two decisions see different states.
 *
 * @param windows the results of the latest polls, by stage name
 * @param now a time after {@code objects} were read
 */
public record PipelineSnapshot(
    PipelineObjects objects, Map<String, ObservationWindow> windows, Instant now) {

  public PipelineSnapshot {
    windows = Map.copyOf(windows);
  }

  public Optional<ObservationWindow> windowOf(String stage) {
    return Optional.ofNullable(windows.get(stage));
  }

  /** Whether a worker of the stage may ever have been ready. */
  public boolean hasHadWorkers(String stage) {
    return configMapOf(stage).hasHadWorkers();
  }

  Optional<StageDeployment> deploymentOf(String stage) {
    return objects.deploymentOf(stage);
  }

  RolloutConfigMap configMapOf(String stage) {
    return new RolloutConfigMap(objects.rolloutEntriesOf(stage));
  }

  Optional<RolloutHistory> historyOf(String stage) {
    var version = deploymentOf(stage).map(StageDeployment::version).orElse("");
    return configMapOf(stage).history(version, now);
  }
}
