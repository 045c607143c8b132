package io.hamstring.cli.runtime;

import io.hamstring.api.v1alpha1.PipelineCondition;
import io.hamstring.cli.view.LocalRemedies;
import io.hamstring.cli.view.ProblemLines;
import io.hamstring.cli.view.ProgressDisplay;
import io.hamstring.cli.watch.PipelineMonitor;
import io.hamstring.cli.watch.ReplayProgress;
import io.hamstring.cli.watch.WorkerWaits;
import io.hamstring.operator.symptom.ProblemReason;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out whether a run can still succeed, and what it waits for. Not thread-safe. */
final class RunDiagnosis {

  /**
   * How long a container must be unable to start before the run fails. The delay is needed because
   * a new pod can briefly lack its ConfigMap.
   */
  private static final Duration CONTAINER_TIMEOUT = Duration.ofSeconds(4);

  private static final Set<String> FAILED_START =
      Set.of("SpecValid=False", "NotAuthorized=True", "Misconfigured=True", "WorkersNotReady=True");

  /**
   * A reason why the run cannot succeed.
   *
   * @param isCondition whether it is a status condition, and not read from a pod or worker
   */
  record Obstacle(String text, boolean isCondition) {}

  private final PipelineMonitor pipeline;
  private final WorkerWaits workers;
  private final ReplayProgress replays;
  private final Map<String, Duration> firstSeen = new HashMap<>();

  RunDiagnosis(PipelineMonitor pipeline, ReplayProgress replays) {
    this.pipeline = pipeline;
    this.replays = replays;
    workers = new WorkerWaits(pipeline.client(), pipeline.namespace());
  }

  /**
   * Returns why the workers will never become ready; empty if no such cause is known.
   *
   * @param time the time since the run started
   */
  Optional<Obstacle> ofStart(Duration time) {
    return first(
            workers.containers().stream()
                .filter(problem -> ageOf(problem, time).compareTo(CONTAINER_TIMEOUT) >= 0))
        .or(() -> condition(found -> FAILED_START.contains(found.type + "=" + found.status)))
        .or(() -> first(workers.crashLoops().stream()))
        .or(this::permanentWait)
        .or(() -> condition(found -> found.status.equals("True") && blocksStart(found, time)));
  }

  private boolean blocksStart(PipelineCondition condition, Duration time) {
    // Treat the problem as new while a replay request is unfinished, because the request may
    // unblock the partition.
    var blocked =
        replays.haveEnded()
            ? ageOf(condition.reason + " since " + condition.lastTransitionTime, time)
            : Duration.ZERO;
    return staysBlocked(condition.reason, blocked);
  }

  /** The time since this run first saw the problem. */
  private Duration ageOf(String problem, Duration time) {
    return time.minus(firstSeen.computeIfAbsent(problem, _ -> time));
  }

  /**
   * Returns why the input will never be processed; empty if no such cause is known.
   *
   * @param idle how long the run has made no progress
   */
  Optional<Obstacle> ofProcessing(Duration idle) {
    return permanentWait()
        .or(
            () ->
                condition(
                    found -> found.status.equals("True") && staysBlocked(found.reason, idle)));
  }

  /**
   * Whether a status condition with this reason should fail a run that has made no progress for
   * {@code idle}.
   */
  static boolean staysBlocked(String reason, Duration idle) {
    return Stream.of(ProblemReason.values())
        .filter(known -> known.id().equals(reason))
        .anyMatch(known -> Permanence.of(known).endsRunAfter(idle));
  }

  /** What the operator and the workers report, each in a line of its own. */
  String causes() {
    return Stream.of(
            replays.unfinished(),
            ProgressDisplay.problems(pipeline.conditions()),
            workers.containers(),
            workers.partitions(),
            workers.problems())
        .flatMap(List::stream)
        .map("%n  %s"::formatted)
        .collect(Collectors.joining());
  }

  private Optional<Obstacle> permanentWait() {
    return first(workers.permanentWaits().stream().map(LocalRemedies::in));
  }

  private static Optional<Obstacle> first(Stream<String> problemsOfWorkers) {
    return problemsOfWorkers.findFirst().map(text -> new Obstacle(text, false));
  }

  private Optional<Obstacle> condition(Predicate<PipelineCondition> selected) {
    return pipeline.conditions().stream()
        .filter(selected)
        .findFirst()
        .map(found -> new Obstacle(found.type + ": " + ProblemLines.forLocalRun(found), true));
  }
}
