package io.hamstring.operator.replay;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.desired.ReplayDemand;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.telemetry.GroupHistory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The replays of one pipeline. Each phase of a replay is stored in the status before the operator
 * changes Deployments or Kafka for it. One thread at a time calls {@link #advance}; any thread may
 * call the other methods.
 *
 * <p>A request's ID is committed with the offsets. As a result, each step can be repeated after a
 * crash. Kafka's tools erase that ID, so a request that comes with a new resource never runs.
 */
public final class PipelineReplays {

  /** The access to workers, Kafka and the clock that replays require. */
  public interface Environment {

    StageWorkers workersOf(Pipeline pipeline, PipelineStage stage);

    StageGroup groupOf(Pipeline pipeline, PipelineStage stage);

    /** What is known about the stage's consumer group. */
    default GroupHistory historyOf(Pipeline pipeline, PipelineStage stage) {
      return GroupHistory.NONE;
    }

    Instant now();
  }

  /**
   * For each stage, the request whose dry run is in the status. The dry run is not repeated for the
   * same request.
   */
  private final Map<String, ReplayRequest> dryRuns = new ConcurrentHashMap<>();

  /** The requests that came with the resource, until Kafka has shown whether they ran before. */
  private final Set<Replay> unverified = ConcurrentHashMap.newKeySet();

  private volatile List<Replay> latest;
  private volatile List<Replay> stored;

  /** Resumes from the replays that are stored in the status. */
  public PipelineReplays(List<Replay> stored) {
    this.latest = stored;
    this.stored = stored;
  }

  /** The replays of a resource that this operator process sees for the first time. */
  public static PipelineReplays of(HamstringPipeline resource, Instant now) {
    var stored = ReplayStatuses.in(resource.getStatus());
    if (!stored.isEmpty() || hasBeenSeen(resource)) {
      return new PipelineReplays(stored);
    }
    var notRun =
        Optional.ofNullable(resource.getSpec()).map(spec -> spec.replays).stream()
            .flatMap(List::stream)
            .filter(spec -> spec != null && spec.stage != null && spec.id != null)
            .filter(spec -> spec.action != null && !Boolean.TRUE.equals(spec.dryRun))
            .map(spec -> Replay.notRun(spec, now))
            .distinct()
            .toList();
    var replays = new PipelineReplays(notRun);
    replays.unverified.addAll(notRun);
    return replays;
  }

  /**
   * Whether an operator has written the status, so that requests added from now on run. The CRD
   * gives a new resource a default status, which has no conditions.
   */
  public static boolean hasBeenSeen(HamstringPipeline resource) {
    var status = resource.getStatus();
    return status != null && status.conditions != null && !status.conditions.isEmpty();
  }

  /** The replays to write to the status. */
  public List<Replay> latest() {
    return latest;
  }

  /**
   * Records the replays that were written to the status, and returns whether a phase has changed.
   */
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

  /** What the stored replay of this stage needs from its workers. */
  public ReplayDemand demandOf(String stage) {
    return unfinishedOf(stage, stored).map(Replay::demand).orElse(ReplayDemand.NONE);
  }

  /** Whether a request of this stage is pending or running. A finished dry run does not count. */
  public boolean isActiveIn(String stage) {
    return unfinishedOf(stage, latest)
        .filter(replay -> replay.phase() != Replay.Phase.DRY_RUN)
        .isPresent();
  }

  /**
   * Whether the spec contains an unfinished replay request for this stage. A request that has not
   * started counts, but a dry run does not.
   */
  public boolean hasOpenRequest(Pipeline pipeline, String stage) {
    var ended = stored.stream().filter(replay -> replay.phase().isFinal()).toList();
    return pipeline.replays().stream()
        .filter(request -> request.stage().equals(stage) && !request.isDryRun())
        .anyMatch(request -> ended.stream().noneMatch(replay -> replay.isOf(request)));
  }

  private static Optional<Replay> unfinishedOf(String stage, List<Replay> replays) {
    return replays.stream()
        .filter(replay -> replay.stage().equals(stage) && !replay.phase().isFinal())
        .findFirst();
  }

  /** Whether {@link #advance} may have something to do. */
  public boolean hasWork(Pipeline pipeline) {
    var replays = latest;
    return replays.stream().anyMatch(replay -> !replay.phase().isFinal())
        || pipeline.replays().stream()
            .anyMatch(request -> replays.stream().noneMatch(replay -> replay.isOf(request)))
        || pipeline.replays().stream().anyMatch(request -> unverifiedOf(request).isPresent())
        || !comparedWithSpec(replays, pipeline, Instant.EPOCH).equals(replays);
  }

  private Optional<Replay> unverifiedOf(ReplayRequest request) {
    return unverified.stream().filter(replay -> replay.isOf(request)).findFirst();
  }

  private static List<Replay> comparedWithSpec(
      List<Replay> replays, Pipeline pipeline, Instant now) {
    return replays.stream()
        .map(
            replay ->
                pipeline.replays().stream()
                    .filter(replay::isOf)
                    .findFirst()
                    .map(request -> replay.comparedWith(request, now))
                    .orElse(replay))
        .toList();
  }

  /**
   * Takes the next step of each stage's replay, and returns the replays that have a new phase.
   *
   * @param unfinishedRollout for a stage name, why its rollout is unfinished; empty if it has
   *     finished
   */
  public List<Replay> advance(
      Pipeline pipeline,
      Environment environment,
      Function<String, Optional<String>> unfinishedRollout) {
    var before = latest;
    if (!isStored(before)) {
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
      advance(pipeline, stage, replays, environment, unfinishedRollout.apply(stage.name()));
    }
    var compared = comparedWithSpec(replays, pipeline, environment.now());
    latest = ReplayRetention.trimmed(compared, pipeline.replays());
    var earlierPhases = phasesOf(before);
    return compared.stream()
        .filter(replay -> !earlierPhases.containsAll(phasesOf(List.of(replay))))
        .toList();
  }

  private void advance(
      Pipeline pipeline,
      PipelineStage stage,
      List<Replay> replays,
      Environment environment,
      Optional<String> unfinishedRollout) {
    var request =
        pipeline.replays().stream()
            .filter(candidate -> candidate.stage().equals(stage.name()))
            .findFirst();
    Supplier<ReplayStep> step =
        () ->
            new ReplayStep(
                pipeline,
                stage,
                environment.workersOf(pipeline, stage),
                unfinishedRollout,
                () -> environment.groupOf(pipeline, stage),
                environment.historyOf(pipeline, stage),
                List.copyOf(replays),
                environment.now());
    request
        .flatMap(this::unverifiedOf)
        .ifPresent(
            notRun ->
                step.get()
                    .verify(notRun)
                    .ifPresent(
                        verified -> {
                          unverified.remove(notRun);
                          Collections.replaceAll(replays, notRun, verified);
                        }));
    var current = unfinishedOf(stage.name(), replays);
    if (current.isEmpty()) {
      current =
          request
              .filter(requested -> replays.stream().noneMatch(replay -> replay.isOf(requested)))
              .map(requested -> Replay.of(requested, environment.now()));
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
                requested ->
                    replay.phase().isBeforeStart()
                        || replay.hasContentOf(requested) && !requested.isDryRun());
    if (replay.phase() == Replay.Phase.DRY_RUN
        && own.orElseThrow().equals(dryRuns.get(stage.name()))) {
      return;
    }
    replays.set(replays.indexOf(replay), step.get().after(replay, own.orElse(null)));
    own.ifPresent(requested -> dryRuns.put(stage.name(), requested));
  }

  /**
   * Whether these replays have been written to the status. Only the phases and the affected
   * partitions and records are compared. Other fields, such as the fingerprint, are ignored: the
   * CRD of an earlier release drops some of them, and no step depends on those.
   */
  private boolean isStored(List<Replay> replays) {
    var written = stored;
    return phasesOf(replays).equals(phasesOf(written))
        && extentsOf(replays).equals(extentsOf(written));
  }

  private static List<Replay.Extent> extentsOf(List<Replay> replays) {
    return replays.stream()
        .filter(replay -> replay.phase().stopsStage())
        .map(Replay::extent)
        .toList();
  }
}
