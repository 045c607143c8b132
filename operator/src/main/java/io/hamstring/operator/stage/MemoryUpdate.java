package io.hamstring.operator.stage;

import io.hamstring.operator.stage.StageMemory.Failure;
import io.hamstring.operator.stage.StageMemory.Room;
import io.hamstring.operator.stage.StageMemory.Trial;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.StagePod;
import io.hamstring.operator.telemetry.StartProblem;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Adds to the memory of a stage what its pods and workers show now. Repeating it changes nothing.
 */
final class MemoryUpdate {

  private MemoryUpdate() {}

  /**
   * The memory of a stage for which none is stored. A version that runs already counts as proven.
   */
  static StageMemory initial(StageRequest request, LiveStage live) {
    if (live.deployment().isPresent()) {
      return StageMemory.proven(runningVersion(live));
    }
    return live.predecessor()
        .map(StageMemory::succeeding)
        .orElseGet(() -> StageMemory.first(request.version()));
  }

  private static String runningVersion(LiveStage live) {
    return live.pods().stream()
        .filter(pod -> !pod.version().isEmpty())
        .max(
            Comparator.comparing(StagePod::isReady)
                .thenComparing(pod -> !pod.version().equals(live.version())))
        .filter(StagePod::isReady)
        .map(StagePod::version)
        .orElse(live.version());
  }

  static Situation apply(Situation before) {
    var situation = before.with(withFailureRate(withProof(before), before.live()));
    var trial = situation.memory().trial();
    var isTried = trial != null && trial.version().equals(situation.wanted());
    if (isTried) {
      situation = situation.with(withTrial(situation));
    }
    situation = situation.with(withRoom(situation));
    return isTried ? situation.with(withFailure(situation)) : situation;
  }

  private static StageMemory withProof(Situation situation) {
    var memory = situation.memory();
    var live = situation.live();
    if (memory.state() == VersionState.FIRST) {
      return memory.withProofOf(live.hasReadyPods() ? runningVersion(live) : situation.wanted());
    }
    // The Deployment's version may prove itself just while the next one is applied.
    for (var version : List.of(situation.wanted(), live.version())) {
      if (version.equals(memory.proven())) {
        return memory;
      }
      if (situation.request().annotations().trusts(version) && version.equals(situation.wanted())
          || new WorkerEvidence(live, version).hasProof(situation.now())) {
        return memory.withProofOf(version);
      }
    }
    return memory;
  }

  private static StageMemory withFailureRate(StageMemory memory, LiveStage live) {
    return memory.withRecordsPerFailure(
        new WorkerEvidence(live, memory.proven()).failureRateAfter(memory.recordsPerFailure()));
  }

  private static StageMemory withTrial(Situation situation) {
    var memory = situation.memory();
    var trial = memory.trial();
    var proven = new WorkerEvidence(situation.live(), memory.proven());
    return memory.in(
        memory.state(),
        new Trial(
            trial.version(),
            trial.hasStarted() || situation.live().readyPodsOf(trial.version()) > 0,
            (trial.hasWrittenState() || proven.haveOthersWrittenState())
                && !proven.servesAllPartitions(),
            trial.isOutdated()
                || situation
                    .live()
                    .fallback()
                    .filter(LiveStage.Fallback::hasOtherSecrets)
                    .isPresent(),
            proven.extend(trial.baseline(), trial.version()),
            brokenSince(situation),
            trial.rolledBackAt()));
  }

  /**
   * Since when the proven version has had a failing pod and no ready one; null if it is not broken.
   * A pod that only waits for a node or an image says nothing about its version.
   */
  private static Instant brokenSince(Situation situation) {
    var live = situation.live();
    var proven = situation.memory().proven();
    var since = situation.memory().trial().brokenSince();
    var isBroken =
        live.readyPodsOf(proven) == 0
            && live.podsOf(proven)
                .anyMatch(
                    pod -> pod.problem().filter(one -> isOnlyWaiting(one, situation)).isEmpty());
    if (!isBroken || live.kafka().isPresent() && !live.isKafkaReachable()) {
      return null;
    }
    return since == null && live.isKafkaReachable() ? situation.now() : since;
  }

  /**
   * Whether the pod only waits, for example for a node or an image. The wait for a node has a time
   * limit: a node pool may be gone permanently, and then only another version helps.
   */
  private static boolean isOnlyWaiting(StartProblem problem, Situation situation) {
    return problem.kind() == StartProblem.Kind.NO_NODE
        ? !situation.hasLasted(problem.since(), situation.limits().start())
        : problem.isOnlyWaiting();
  }

  private static StageMemory withRoom(Situation situation) {
    var memory = situation.memory();
    var wanted = situation.wanted();
    if (!situation.isReplacingFor(wanted) && memory.trial() == null
        || RoomRule.of(situation) == RoomRule.MayStop.NONE) {
      return memory.with((Room) null);
    }
    if (situation.hasMadeRoom()) {
      return memory;
    }
    var hadNoRoom =
        situation.failure().filter(one -> one.kind() == Failure.Kind.NO_ROOM).isPresent();
    return (hadNoRoom ? memory.withoutFailureOf(wanted) : memory)
        .with(new Room(wanted, situation.request().stopsFirst(), situation.now()));
  }

  private static StageMemory withFailure(Situation situation) {
    var memory = situation.memory();
    var known = situation.failure();
    var current = currentFailure(situation);
    var isAtRecords = known.filter(one -> one.kind() == Failure.Kind.RECORDS).isPresent();
    if (current.filter(one -> one.kind() == Failure.Kind.RECORDS).isPresent()) {
      return memory.with(current.get());
    }
    if (isAtRecords) {
      return memory;
    }
    return situation.live().readyPodsOf(situation.wanted()) > 0
        ? memory.withoutFailureOf(situation.wanted())
        : current.map(memory::with).orElse(memory);
  }

  /**
   * The failure that the wanted version shows now, if the Deployment has that version. Once it has
   * been ready, a lost node or an outage of Kafka does not count against it.
   */
  private static Optional<Failure> currentFailure(Situation situation) {
    var version = situation.wanted();
    var live = situation.live();
    if (!live.version().equals(version)) {
      return Optional.empty();
    }
    var change = live.deployment().orElseThrow().change();
    var hasStarted = situation.memory().trial().hasStarted();
    var ofWorker =
        new WorkerEvidence(live, version)
            .failure()
            .filter(
                one ->
                    one.kind() == Failure.Kind.RECORDS || !hasStarted || !one.isKafkaUnreachable())
            .map(one -> new Failure(version, one.kind(), change, one.reason()));
    return ofWorker.or(
        () ->
            situation
                .overdueProblem()
                .filter(problem -> !hasStarted || problem.kind() == StartProblem.Kind.CRASHING)
                .map(problem -> new Failure(version, kindOf(problem), change, problem.reason())));
  }

  /**
   * The kind of failure that a start problem causes. A crash counts as a failure at records,
   * because a record may be what ends the process.
   */
  private static Failure.Kind kindOf(StartProblem problem) {
    return switch (problem.kind()) {
      case CRASHING -> Failure.Kind.RECORDS;
      case NO_ROOM -> Failure.Kind.NO_ROOM;
      case SLOW, NO_NODE, ERROR, INVALID -> Failure.Kind.START;
    };
  }
}
