package io.hamstring.operator.replay;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReplayRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The replays of one pipeline. Deployments and Kafka follow only what the API server has stored.
 * One thread at a time calls {@link #advance}; any thread may call the other methods.
 */
public final class PipelineReplays {

  /** So many finished requests stay in the status after the spec has dropped them. */
  private static final int HISTORY = 10;

  /** What replays need from outside. */
  public interface Environment {

    StageWorkers workersOf(Pipeline pipeline, PipelineStage stage);

    StageGroup groupOf(Pipeline pipeline, PipelineStage stage);

    Instant now();
  }

  /** By stage, the request that a dry run shows. A dry run is not repeated for the same one. */
  private final Map<String, ReplayRequest> dryRuns = new ConcurrentHashMap<>();

  private volatile List<Replay> latest;
  private volatile List<Replay> stored;

  /** Continues from the status of the resource. */
  public PipelineReplays(List<Replay> stored) {
    this.latest = stored;
    this.stored = stored;
  }

  /** What the status should have. */
  public List<Replay> latest() {
    return latest;
  }

  /** Takes note of a written status, and returns whether a phase has changed. */
  public boolean onStored(List<Replay> written) {
    var before = stored;
    stored = written;
    return !phasesOf(before).equals(phasesOf(written));
  }

  private static List<String> phasesOf(List<Replay> replays) {
    return replays.stream()
        .map(replay -> replay.stage() + " " + replay.id() + " " + replay.phase())
        .toList();
  }

  /** The pipeline with its stopped stages, and with those that read dead letters. */
  public Pipeline applyTo(Pipeline pipeline) {
    var stages = new ArrayList<>(pipeline.stages());
    stored.forEach(replay -> stages.replaceAll(replay::applyTo));
    return pipeline.with(stages);
  }

  /** Whether {@link #advance} may have something to do. */
  public boolean hasWork(Pipeline pipeline) {
    var replays = latest;
    return replays.stream().anyMatch(replay -> !replay.phase().isFinal())
        || pipeline.replays().stream()
            .anyMatch(request -> replays.stream().noneMatch(replay -> replay.isOf(request)));
  }

  /** Takes the next step of each stage's replay, and returns the replays that have a new phase. */
  public List<Replay> advance(Pipeline pipeline, Environment environment) {
    var before = latest;
    if (!before.equals(stored)) {
      return List.of();
    }
    var replays = new ArrayList<>(before);
    replays.removeIf(
        replay ->
            replay.phase().isBeforeStart() && pipeline.replays().stream().noneMatch(replay::isOf));
    var stages = pipeline.stages().stream().map(PipelineStage::name).toList();
    replays.replaceAll(
        replay ->
            replay.phase().isFinal() || stages.contains(replay.stage())
                ? replay
                : replay.in(Replay.Phase.FAILED, "the stage was removed", environment.now()));
    for (var stage : pipeline.stages()) {
      advance(pipeline, stage, replays, environment);
    }
    latest = withoutOldOnes(replays, pipeline);
    var earlierPhases = phasesOf(before);
    return replays.stream()
        .filter(replay -> !earlierPhases.containsAll(phasesOf(List.of(replay))))
        .toList();
  }

  private void advance(
      Pipeline pipeline, PipelineStage stage, List<Replay> replays, Environment environment) {
    var request =
        pipeline.replays().stream().filter(one -> one.stage().equals(stage.name())).findFirst();
    var current =
        replays.stream()
            .filter(one -> one.stage().equals(stage.name()) && !one.phase().isFinal())
            .findFirst();
    if (current.isEmpty()) {
      current =
          request
              .filter(one -> replays.stream().noneMatch(replay -> replay.isOf(one)))
              .map(one -> Replay.of(one, environment.now()));
      current.ifPresent(replays::add);
    }
    if (current.isEmpty()) {
      return;
    }
    var replay = current.get();
    var own =
        request
            .filter(replay::isOf)
            .filter(
                one ->
                    replay.phase().isBeforeStart()
                        || one.action() == replay.action() && !one.isDryRun());
    if (replay.phase() == Replay.Phase.DRY_RUN
        && own.orElseThrow().equals(dryRuns.get(stage.name()))) {
      return;
    }
    var step =
        new ReplayStep(
            stage,
            environment.workersOf(pipeline, stage),
            () -> environment.groupOf(pipeline, stage),
            List.copyOf(replays),
            environment.now());
    replays.set(replays.indexOf(replay), step.after(replay, own.orElse(null)));
    own.ifPresent(one -> dryRuns.put(stage.name(), one));
  }

  /**
   * The last processing of a stage's dead letters stays, because the next one begins at its end.
   */
  private static List<Replay> withoutOldOnes(List<Replay> replays, Pipeline pipeline) {
    var lastDeadLetters = new HashMap<String, Replay>();
    replays.stream()
        .filter(
            replay ->
                replay.action() == ReplayRequest.Action.DEAD_LETTERS
                    && replay.phase() == Replay.Phase.COMPLETED)
        .forEach(replay -> lastDeadLetters.put(replay.stage(), replay));
    var old =
        replays.stream()
            .filter(replay -> replay.phase().isFinal() && !lastDeadLetters.containsValue(replay))
            .filter(replay -> pipeline.replays().stream().noneMatch(replay::isOf))
            .toList();
    var kept = new ArrayList<>(replays);
    kept.removeAll(old.subList(0, Math.max(0, old.size() - HISTORY)));
    return List.copyOf(kept);
  }
}
