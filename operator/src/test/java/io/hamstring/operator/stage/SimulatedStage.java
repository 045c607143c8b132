package io.hamstring.operator.stage;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.RolloutState;
import io.hamstring.contract.report.TrialPolicy;
import io.hamstring.operator.autoscaler.ScalingDecision;
import io.hamstring.operator.autoscaler.SleepRule;
import io.hamstring.operator.autoscaler.WorkerNeed;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.Wiring;
import io.hamstring.operator.stage.SimulatedInput.BadRecords;
import io.hamstring.operator.stage.SimulatedInput.Traffic;
import io.hamstring.operator.stage.SimulatedPod.Behaviour;
import io.hamstring.operator.stage.StageRequest.Source;
import io.hamstring.operator.telemetry.LiveStage;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StartProblem;
import io.hamstring.operator.telemetry.TimeScale;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A stage in a simulated cluster. Tests change its fields, and the real planner decides. */
final class SimulatedStage {

  static final int STEP_SECONDS = 5;

  /** The operator counts recent discards over five minutes. */
  private static final int WINDOW_STEPS = 300 / STEP_SECONDS;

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
  boolean hasReports = true;
  final SimulatedInput input;

  /** How long the kubelet takes to update the rollout ConfigMap in a running pod. */
  Duration configMapDelay = Duration.ZERO;

  /** Pods of these versions need something that is missing, and the operator cannot see that. */
  final Set<String> unstartable = new HashSet<>();

  int quota = Integer.MAX_VALUE;
  Duration waitForNode = Duration.ZERO;
  Instant now = StageObservations.T0;

  // What the operator has written.
  DeploymentModel<SimulatedPod> deployment;
  DeploymentModel<SimulatedPod> predecessor;
  StagePlan plan;
  boolean hasPlannedEdit;
  ScalingDecision scaling = ScalingDecision.of(1, now);
  private RolloutHistory history;
  private RolloutHistory predecessorsHistory;
  private OptionalInt predecessorsReplicas;
  private final NavigableMap<Instant, RolloutState> rollouts =
      new TreeMap<>(Map.of(Instant.MIN, RolloutState.accepting("")));
  private OptionalInt replicasBeforeStop = OptionalInt.empty();

  private final Map<String, Wiring> wirings = new HashMap<>();
  private final Deque<LiveStage.Kafka> totals = new ArrayDeque<>();
  private int createdPods;
  private Wiring wiring = new Wiring(Set.of("kafka"), "group", Set.of("in"), Set.of("out"));
  private Instant refusedSince;

  private String previousProven;

  /** The proven version whose state another one has changed, or null. */
  private String overwrittenVersion;

  // The Secret, and by version how often it had changed when the version was made.
  private final Map<String, Integer> secretChangesAt = new HashMap<>();
  private int secretChanges;
  private int oldestValidSecret;
  boolean isSecretWrong;
  private boolean podsReadWrongSecret;
  private Behaviour edited;

  /** A stage whose first version works. */
  SimulatedStage(OptionalInt replicas) {
    this(replicas, BadRecords.NONE);
  }

  SimulatedStage(OptionalInt replicas, BadRecords badRecords) {
    this(replicas, new SimulatedInput(badRecords));
  }

  SimulatedStage(OptionalInt replicas, SimulatedInput input) {
    this.replicas = replicas;
    this.input = input;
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
    rotateSecret();
  }

  /** Gives the Secret a new value. The old one stays valid. */
  void rotateSecret() {
    secretChanges++;
    source = Source.SAME_SPEC;
    edit(edited);
  }

  void revokeOldSecrets() {
    oldestValidSecret = secretChanges;
  }

  /** Lets the calls of all running workers time out for a while. */
  void timeOutFor(int seconds) {
    workers().forEach(worker -> worker.timeOutUntil(now.plusSeconds(seconds)));
  }

  List<SimulatedWorker> workers() {
    return pods().stream().flatMap(pod -> pod.worker().stream()).toList();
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
    totals.add(new LiveStage.Kafka(hasKafka, input.provenRecords, input.provenDiscards));
    if (totals.size() > WINDOW_STEPS) {
      totals.remove();
    }
    var pods = pods();
    for (var pod : pods) {
      pod.prepare(secretChanges, podsReadWrongSecret, unstartable.contains(pod.version()));
      pod.worker().ifPresent(worker -> worker.setOutage(outageOf(pod)));
    }
    var workers =
        workers().stream().sorted(Comparator.comparing(SimulatedWorker::startedAt)).toList();
    for (int second = 0; second < STEP_SECONDS; second++) {
      runOneSecond(workers);
    }
    pods.forEach(pod -> pod.sync(now, rollouts.lastEntry().getValue(), input));
    // The operator notices a change of the Secret before a pod has started.
    podsReadWrongSecret = isSecretWrong;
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
    hasPlannedEdit = source == Source.EDIT;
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
    return input.committed() < input.end();
  }

  private FailureKind outageOf(SimulatedPod pod) {
    if (!hasKafka || areWorkersCutOff) {
      return FailureKind.TRANSPORT_LOST;
    }
    return pod.secret() < oldestValidSecret ? FailureKind.PROCESSOR_UNAVAILABLE : null;
  }

  private void runOneSecond(List<SimulatedWorker> workers) {
    now = now.plusSeconds(1);
    input.produce(hasKafka ? traffic : Traffic.NONE);
    input.assign(workers.stream().filter(SimulatedWorker::isMember).toList());
    for (var worker : workers) {
      var mountedAt = Collections.max(List.of(worker.startedAt(), now.minus(configMapDelay)));
      worker.run(now, rollouts.floorEntry(mountedAt).getValue(), canGiveUpRecords);
    }
  }

  private ScalingDecision decideSleep() {
    var poll = StageObservations.at(Duration.between(StageObservations.T0, now).toSeconds());
    var seen = hasKafka ? poll.partition(0, input.committed(), input.end()) : poll.unreachable();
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
            Optional.empty(),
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
            Optional.of(renewalOf(proven)),
            canGiveUpRecords,
            isOnPoisonOnly);
    return StagePlanner.plan(
        request, live(Optional.of(fallback)), stored, hasTurn, StageLimits.DEFAULT, now);
  }

  private String renewalOf(String proven) {
    var renewal = (isSecretWrong ? Behaviour.THROWING + "-" : "") + proven + "+" + secretChanges;
    wirings.put(renewal, wirings.get(proven));
    secretChangesAt.put(renewal, secretChanges);
    return renewal;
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
                        predecessorsHistory.tolerance(),
                        predecessorsHistory.outputs() == OutputHistory.USUAL,
                        observe(model, predecessorsReplicas))),
        fallback,
        Optional.of(recentRecords()));
  }

  private LiveStage.Kafka recentRecords() {
    var before = totals.getFirst();
    return new LiveStage.Kafka(
        hasKafka,
        input.provenRecords - before.recordsIn(),
        input.provenDiscards - before.givenUp());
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
    var entries = plan.forWorkers().entries();
    rollouts.put(now, RolloutState.read(key -> entries.getOrDefault(key, "")));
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
    return new SimulatedPod("pod-" + createdPods++, ofVersion, now, waitForNode);
  }
}
