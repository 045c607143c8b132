package io.hamstring.operator.stage;

import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.TrialPolicy;
import io.hamstring.operator.autoscaler.ScalingDecision;
import io.hamstring.operator.autoscaler.SleepRule;
import io.hamstring.operator.autoscaler.WorkerNeed;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.stage.SimulatedPod.Behaviour;
import io.hamstring.operator.stage.StageRequest.Source;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StartProblem;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.operator.telemetry.Wiring;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** A stage in a simulated cluster. Tests change its fields, and the real planner decides. */
final class SimulatedStage {

  static final int STEP_SECONDS = 5;

  /** How long a worker needs to get the one partition with traffic from its owner. */
  private static final Duration HANDOVER_TIME = Duration.ofSeconds(30);

  enum Traffic {
    NONE,
    ALL_PARTITIONS,
    ONE_PARTITION,
    /**
     * The traffic is in one partition, which the assignor keeps from a new worker while an old one
     * is left.
     */
    OUT_OF_REACH
  }

  // What users ask for.
  String version;
  OptionalInt replicas;
  int standby;
  boolean maySleep;
  boolean canGiveUpRecords = true;
  boolean isOnPoisonOnly;
  Duration trialDuration = TrialPolicy.DEFAULT_DURATION;
  boolean isSuspended;
  boolean isStoppedForReplay;
  Source source = Source.EDIT;
  final Map<String, String> annotations = new HashMap<>();

  // The cluster.
  Traffic traffic = Traffic.ALL_PARTITIONS;
  boolean hasKafka = true;
  boolean areWorkersCutOff;
  boolean hasOperator = true;
  boolean hasTurn = true;
  boolean hasState;
  boolean hasBadRecords;
  boolean hasReports = true;

  /** Pods of these versions need something that is missing, and the operator cannot see that. */
  final Set<String> unstartable = new HashSet<>();

  int quota = Integer.MAX_VALUE;
  Duration waitForNode = Duration.ZERO;
  Instant now = StageObservations.T0;

  // What the operator has written.
  DeploymentModel<SimulatedPod> deployment;
  DeploymentModel<SimulatedPod> predecessor;
  StagePlan plan;
  ScalingDecision scaling = ScalingDecision.of(1, now);
  private RolloutHistory history;
  private RolloutHistory predecessorsHistory;
  private OptionalInt predecessorsReplicas;
  private RolloutState rollout = RolloutState.accepting("");
  private OptionalInt replicasBeforeStop = OptionalInt.empty();

  private final Map<String, Wiring> wirings = new HashMap<>();
  private final Map<SimulatedPod, Instant> createdAt = new HashMap<>();
  private Wiring wiring = new Wiring(Set.of("kafka"), "group", Set.of("in"), Set.of("out"));
  private Instant refusedSince;
  private long committed;
  private long logEnd;
  private String previousProven;

  /** The proven version whose state another one has changed, or null. */
  private String overwrittenVersion;

  // The Secret, and by version how often it had changed when the version was made.
  private final Map<String, Integer> secretChangesAt = new HashMap<>();
  private int secretChanges;
  boolean isSecretWrong;
  private boolean podsReadWrongSecret;
  private Behaviour edited;

  /** A stage whose first version works. */
  SimulatedStage(OptionalInt replicas) {
    this.replicas = replicas;
    edit(Behaviour.GOOD);
  }

  String edit(Behaviour behaviour) {
    edited = behaviour;
    version =
        (isSecretWrong && behaviour.works() ? Behaviour.THROWING : behaviour)
            + "-"
            + wirings.size();
    secretChangesAt.put(version, secretChanges);
    wirings.put(version, wiring);
    return version;
  }

  /** Applies an earlier version again. */
  void revertTo(String earlier) {
    version = earlier;
    edited = Behaviour.of(earlier);
    wiring = wirings.get(earlier);
  }

  void changeOutputs(Behaviour behaviour) {
    wiring =
        new Wiring(
            wiring.brokers(), wiring.group(), wiring.inputs(), Set.of("out-" + wirings.size()));
    edit(behaviour);
  }

  /** Overwrites the Secret with a wrong value, or corrects it. */
  void changeSecret() {
    isSecretWrong ^= true;
    secretChanges++;
    source = Source.SAME_SPEC;
    edit(edited);
  }

  void changeAddress(Behaviour behaviour) {
    wiring =
        new Wiring(
            Set.of("kafka-" + wirings.size()), wiring.group(), wiring.inputs(), wiring.outputs());
    edit(behaviour);
  }

  void changeGroup() {
    wiring = new Wiring(wiring.brokers(), "other", wiring.inputs(), wiring.outputs());
    edit(Behaviour.GOOD);
  }

  void rename(Behaviour behaviour) {
    predecessor = deployment;
    predecessorsHistory = history;
    predecessorsReplicas = replicasBeforeStop;
    deployment = null;
    history = null;
    replicasBeforeStop = OptionalInt.empty();
    edit(behaviour);
  }

  List<SimulatedPod> pods() {
    return Stream.concat(Stream.ofNullable(deployment), Stream.ofNullable(predecessor))
        .flatMap(model -> model.pods.stream())
        .toList();
  }

  long readyPodsOf(String ofVersion) {
    return pods().stream().filter(pod -> pod.version().equals(ofVersion) && pod.isReady()).count();
  }

  SimulatedStage run(int seconds) {
    for (int i = 0; i < seconds; i += STEP_SECONDS) {
      step();
    }
    return this;
  }

  void step() {
    now = now.plusSeconds(STEP_SECONDS);
    var pods = pods();
    // Records that have woken a stage stay until a worker commits them.
    var load = maySleep && traffic == Traffic.NONE && hasLag() ? Traffic.ALL_PARTITIONS : traffic;
    for (var pod : pods) {
      var isOnlyVersion =
          pods.stream()
              .allMatch(other -> other.version().equals(pod.version()) || !other.isRunning());
      var hasRecords =
          switch (load) {
            case NONE -> false;
            case ALL_PARTITIONS -> true;
            case ONE_PARTITION ->
                isOnlyVersion || !now.isBefore(createdAt.get(pod).plus(HANDOVER_TIME));
            case OUT_OF_REACH -> isOnlyVersion;
          };
      pod.prepare(podsReadWrongSecret, unstartable.contains(pod.version()));
      pod.run(
          STEP_SECONDS,
          rollout,
          hasKafka && !areWorkersCutOff,
          hasRecords,
          !hasRecords && traffic != Traffic.ONE_PARTITION);
    }
    // The operator notices a change of the Secret before a pod has started.
    podsReadWrongSecret = isSecretWrong;
    moveOffsets();
    if (hasOperator) {
      runOperator();
    }
    Stream.concat(Stream.ofNullable(predecessor), Stream.ofNullable(deployment))
        .forEach(DeploymentModel::reconcile);
    var isRefused =
        Stream.of(predecessor, deployment).anyMatch(model -> model != null && model.lacksPods());
    refusedSince = !isRefused ? null : refusedSince == null ? now : refusedSince;
  }

  private void runOperator() {
    scaling = maySleep && plan != null ? decideSleep() : scaling;
    plan = plan(Optional.ofNullable(history));
    followState();
    write();
    if (maySleep && source == Source.EDIT) {
      scaling = scaling.afterEdit(now);
      source = Source.SAME_SPEC;
    }
  }

  /**
   * Tracks whether another version has changed the state. The state is the proven version's again
   * when only its workers have partitions.
   */
  private void followState() {
    var proven = plan.history().proven();
    var own = pods().stream().filter(pod -> pod.version().equals(proven)).toList();
    var others = pods().stream().filter(pod -> !own.contains(pod)).toList();
    if (hasReports
        && !own.isEmpty()
        && own.stream().allMatch(SimulatedPod::isReady)
        && others.stream().noneMatch(SimulatedPod::hasPartitions)) {
      overwrittenVersion = null;
    } else if (hasState && others.stream().anyMatch(SimulatedPod::hasCommitted)) {
      overwrittenVersion = proven;
    }
  }

  /** Whether the proven version still fits the topics, the Secret and the state. */
  boolean canProvenVersionReturn() {
    var proven = plan.history().proven();
    return wirings.get(proven).equals(wiring)
        && secretChangesAt.get(proven) == secretChanges
        && !proven.equals(overwrittenVersion)
        && !isFailedRevert();
  }

  /** Whether the spec has the previous proven version again, which then failed on records. */
  private boolean isFailedRevert() {
    return version.equals(previousProven) && plan.forWorkers().failed().equals(version);
  }

  boolean hasLag() {
    return committed < logEnd;
  }

  private void moveOffsets() {
    if (hasKafka && traffic != Traffic.NONE) {
      logEnd++;
    }
    if (hasKafka
        && !areWorkersCutOff
        && pods().stream().anyMatch(pod -> pod.isRunning() && pod.works())) {
      committed = logEnd;
    }
  }

  private ScalingDecision decideSleep() {
    var poll = StageObservations.at(Duration.between(StageObservations.T0, now).toSeconds());
    var seen = hasKafka ? poll.partition(0, committed, logEnd) : poll.unreachable();
    return new SleepRule(
            new PipelineKey("namespace", "pipeline").stage("work"),
            Optional.of(seen.build()),
            pods().stream().anyMatch(SimulatedPod::isReady),
            plan.allowsSleep() ? WorkerNeed.NONE : WorkerNeed.START,
            TimeScale.REAL_TIME,
            now)
        .decide(scaling);
  }

  StagePlan plan(Optional<RolloutHistory> stored) {
    var request =
        new StageRequest(
            "pipeline",
            "work",
            version,
            wiring,
            replicas,
            standby,
            scaling.isAsleep(),
            isSuspended,
            Optional.of("a replay").filter(any -> isStoppedForReplay),
            isStoppedForReplay,
            trialDuration,
            PipelineAnnotations.of(annotations),
            source);
    var proven =
        StagePlanner.plan(
                request, live(Optional.empty()), stored, hasTurn, StageLimits.DEFAULT, now)
            .history()
            .proven();
    var fallback =
        new LiveStage.Fallback(
            wirings.get(proven),
            Optional.empty(),
            secretChangesAt.get(proven) != secretChanges,
            canGiveUpRecords,
            isOnPoisonOnly);
    return StagePlanner.plan(
        request, live(Optional.of(fallback)), stored, hasTurn, StageLimits.DEFAULT, now);
  }

  private LiveStage live(Optional<LiveStage.Fallback> fallback) {
    return new LiveStage(
        "namespace",
        Optional.ofNullable(deployment).map(model -> observe(model, replicasBeforeStop)),
        pods().stream().map(pod -> pod.observe(hasState, hasReports)).toList(),
        Optional.ofNullable(predecessor)
            .map(
                model ->
                    new LiveStage.Predecessor(
                        "former",
                        predecessorsHistory.proven(),
                        predecessorsHistory.recordsPerFailure(),
                        predecessorsHistory.outputs() == OutputHistory.USUAL,
                        observe(model, predecessorsReplicas))),
        fallback,
        Optional.of(new LiveStage.Kafka(hasKafka, 0, 0)));
  }

  private LiveStage.Deployment observe(
      DeploymentModel<SimulatedPod> model, OptionalInt beforeStop) {
    return new LiveStage.Deployment(
        model.version(),
        Optional.of(wirings.get(model.version())),
        "a setting",
        model.replicas(),
        beforeStop,
        plan.strategy(),
        plan.isHalted(),
        model.pods.stream().anyMatch(pod -> !pod.version().equals(model.version())),
        model.pods.stream().anyMatch(SimulatedPod::isReady),
        Optional.ofNullable(refusedSince)
            .filter(any -> model.lacksPods())
            .map(since -> new StartProblem(StartProblem.Kind.NO_ROOM, "exceeded quota", since)));
  }

  private void write() {
    if (history != null && !history.proven().equals(plan.history().proven())) {
      previousProven = history.proven();
    }
    history = plan.history();
    rollout = plan.forWorkers();
    replicasBeforeStop = plan.replicas().beforeStop();
    if (deployment == null) {
      deployment = new DeploymentModel<>(this::newPod, () -> pods().size() < quota);
    }
    int count = plan.replicas().count();
    var strategy = plan.strategy();
    deployment.update(
        plan.version(),
        switch (strategy) {
          case START_FIRST -> 1;
          case START_ALL -> Math.max(1, count);
          case STOP_FIRST, REPLACE_ALL, RECREATE -> 0;
        },
        switch (strategy) {
          case START_FIRST, START_ALL -> 0;
          case STOP_FIRST -> 1;
          case REPLACE_ALL, RECREATE -> count;
        });
    deployment.scale(count);
    if (history.predecessor() == null) {
      predecessor = null;
    } else {
      predecessor.scale(plan.predecessorReplicas());
    }
  }

  private SimulatedPod newPod(String ofVersion) {
    var pod =
        new SimulatedPod("pod-" + createdAt.size(), ofVersion, now, waitForNode, hasBadRecords);
    createdAt.put(pod, now);
    return pod;
  }
}
