package io.hamstring.operator.telemetry;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * The history of every watched stage. Polling threads write it, and all other threads read
 * immutable objects from it.
 */
public final class TelemetryStore {

  private static final History EMPTY = new History();

  private final ConcurrentMap<PipelineKey, History> pipelines = new ConcurrentHashMap<>();
  private final ConcurrentMap<PipelineKey, String> clusterIds = new ConcurrentHashMap<>();

  /** What is known about the stages of one pipeline. */
  private static final class History {
    private final ConcurrentMap<StageKey, ObservationWindow> windows = new ConcurrentHashMap<>();
    private final ConcurrentMap<StageKey, PersistedWindow> persistedWindows =
        new ConcurrentHashMap<>();
    private final ConcurrentMap<StageKey, FencingStatus> fencingStatuses =
        new ConcurrentHashMap<>();
    private final ConcurrentMap<StageKey, Set<String>> ownPods = new ConcurrentHashMap<>();

    void retain(Set<StageKey> stages) {
      List.of(windows, persistedWindows, fencingStatuses, ownPods)
          .forEach(byStage -> byStage.keySet().retainAll(stages));
    }
  }

  private History open(StageKey stage) {
    return pipelines.computeIfAbsent(stage.pipeline(), first -> new History());
  }

  private History find(StageKey stage) {
    return pipelines.getOrDefault(stage.pipeline(), EMPTY);
  }

  public void record(StageKey stage, Duration span, StageObservation seen) {
    var stageObservation =
        seen.with(
            seen.workers(),
            find(stage).fencingStatuses.getOrDefault(stage, FencingStatus.NOTHING_FOUND));
    open(stage)
        .windows
        .compute(
            stage,
            (key, window) ->
                window == null
                    ? ObservationWindow.startingWith(
                        span,
                        find(stage).persistedWindows.getOrDefault(key, PersistedWindow.EMPTY),
                        stageObservation)
                    : window.plus(span, stageObservation));
  }

  /** Stores the result of a check for dead workers; the next poll result includes it. */
  public void updateFencing(StageKey stage, FencingStatus status) {
    open(stage).fencingStatuses.put(stage, status);
  }

  /** Stores the names of the pods that the operator knows to be workers of a stage. */
  public void updateOwnPods(StageKey stage, Set<String> pods) {
    open(stage).ownPods.put(stage, Set.copyOf(pods));
  }

  /** The stage's pods in this Kubernetes cluster, and deleted ones that Kafka still lists. */
  public Set<String> ownPodsOf(StageKey stage) {
    return find(stage).ownPods.getOrDefault(stage, Set.of());
  }

  /** Stores the ID of a pipeline's Kafka cluster; null if it is no longer known. */
  public void updateClusterId(PipelineKey pipeline, String id) {
    clusterIds.compute(pipeline, (key, earlier) -> id);
  }

  /** The ID that the pipeline's Kafka cluster gave last; it stays known during an outage. */
  public Optional<String> clusterIdOf(PipelineKey pipeline) {
    return Optional.ofNullable(clusterIds.get(pipeline));
  }

  /** The stage should have no workers, so missing commits are no problem. */
  public void markWithoutWorkers(StageKey stage) {
    find(stage).windows.computeIfPresent(stage, (key, window) -> window.withoutWorkers(false));
  }

  /** Like {@link #markWithoutWorkers}, but the time that records wait continues to count. */
  public void markStoppedExternally(StageKey stage) {
    find(stage).windows.computeIfPresent(stage, (key, window) -> window.withoutWorkers(true));
  }

  public Optional<PersistedWindow> persistedWindowOf(StageKey stage) {
    return of(stage)
        .map(ObservationWindow::toPersistedWindow)
        .or(() -> Optional.ofNullable(find(stage).persistedWindows.get(stage)));
  }

  /** What is known about a stage's consumer group, also before its first poll. */
  public GroupHistory historyOf(StageKey stage) {
    return of(stage)
        .map(ObservationWindow::group)
        .or(() -> persistedWindowOf(stage).map(GroupHistory::of))
        .orElse(GroupHistory.NONE);
  }

  /** Restores the history that an earlier operator has stored; used until the first poll. */
  public void restoreWindow(StageKey stage, PersistedWindow memory) {
    open(stage).persistedWindows.put(stage, memory);
  }

  public Optional<ObservationWindow> of(StageKey stage) {
    return Optional.ofNullable(find(stage).windows.get(stage));
  }

  /** Removes the history of all stages of a pipeline except {@code stages}. */
  public void retainStages(PipelineKey pipeline, Set<StageKey> stages) {
    if (stages.isEmpty()) {
      pipelines.remove(pipeline);
    } else {
      pipelines.getOrDefault(pipeline, EMPTY).retain(stages);
    }
  }
}
