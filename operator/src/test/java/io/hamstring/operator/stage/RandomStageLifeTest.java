package io.hamstring.operator.stage;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.stage.SimulatedInput.BadRecords;
import io.hamstring.operator.stage.SimulatedInput.Traffic;
import io.hamstring.operator.stage.SimulatedPod.Behaviour;
import io.hamstring.operator.stage.StageRequest.Source;
import io.hamstring.operator.telemetry.StartProblem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Drives the planner through random traffic, faults of the cluster and edits, and checks after each
 * step what must always hold. {@code -Dhamstring.runs=N} runs more seeds.
 */
@Tag("simulations")
class RandomStageLifeTest {

  private static final int RUNS = Integer.getInteger("hamstring.runs", 100);
  private static final int FIRST_SEED = Integer.getInteger("hamstring.firstSeed", 0);
  private static final int EVENTS = 14;

  private static final Duration MAX_OUTAGE = Duration.ofSeconds(90);

  /**
   * The longest outage while pods cannot start. It includes the time for which the operator waits
   * for them.
   */
  private static final Duration MAX_OUTAGE_WITHOUT_PODS =
      StageLimits.DEFAULT.start().plus(MAX_OUTAGE);

  /**
   * The longest outage in any case, as the manual states it. It counts from the last change of the
   * version, and neither a further fault nor the progress of a rollout extends it.
   */
  private static final Duration OUTAGE_CEILING = Duration.ofMinutes(15);

  private static final Duration IDLE_BEFORE_SLEEP = Duration.ofMinutes(5);

  private static final int SECONDS_TO_SETTLE = 20 * 60;

  private enum Event {
    EDIT,
    EDIT_WITH_REWIND,
    UPGRADE,
    UNDO,
    OTHER_OUTPUTS,
    OTHER_ADDRESS,
    STANDBY,
    RENAME,
    INVALID_EDIT,
    STOP_FIRST,
    SUSPEND,
    SCALE,
    SECRET,
    ROTATION,
    DEPENDENCY_FAULTS,
    SKIP,
    TRAFFIC,
    HIDDEN_WORKERS,
    KAFKA_OUTAGE,
    OPERATOR_OUTAGE,
    LOST_POD,
    SLOW_NODES,
    QUOTA
  }

  @Test
  void manualStatesTheCeiling() {
    assertThat(Path.of("docs/trial-rules.md"))
        .content()
        .contains("at most " + OUTAGE_CEILING.toMinutes() + " minutes");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stageSurvivesEveryCombination(boolean maySleep) {
    for (int seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
      var badRecords = BadRecords.values()[seed % BadRecords.values().length];
      var run = new Run(new Random(seed), maySleep, badRecords);
      run.stage.trialDuration = Duration.ofSeconds(seed % 5 == 0 ? 300 : 10);
      try {
        run.play();
      } catch (AssertionError | RuntimeException failed) {
        throw new AssertionError(
            "seed %d after %s%n%s".formatted(seed, run.history, run.stage.plan), failed);
      }
    }
  }

  /**
   * Plays a case that seeds rarely find: each of four bad workers has to wait for its successor's
   * node.
   */
  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"GOOD", "FILTERING"})
  void secondBadVersionOnSlowNodesStaysBelowTheCeiling(Behaviour second) {
    var stage = new SimulatedStage(OptionalInt.of(4)).run(60);
    stage.traffic = Traffic.NONE;
    stage.edit(Behaviour.HANGING);
    assertThat(stage.run(300).pods()).noneMatch(SimulatedPod::works);

    stage.waitForNode = Duration.ofMinutes(3);
    stage.traffic = Traffic.OUT_OF_REACH;
    stage.edit(second);
    var deadline = stage.now.plus(OUTAGE_CEILING);
    while (stage.pods().stream().noneMatch(SimulatedPod::works)) {
      assertThat(stage.now).isBefore(deadline);
      stage.step();
    }
  }

  private static final class Run {

    private final Random random;
    private final SimulatedStage stage;
    private final TrialInvariants trials;
    private final List<String> versions = new ArrayList<>();
    private final List<String> history = new ArrayList<>();

    private boolean isRewindWaiting;
    private int replicasBeforeReplay;
    private Instant servedAt;
    private Instant outageSince;
    private String outageVersion;
    private Instant busyAt;
    private Instant lackedNodeAt = Instant.MIN;
    private Instant hungAt = Instant.MIN;
    private long oldWorkers;

    /** The longest hang comes first. */
    private final Set<Integer> hangingPartitions = new LinkedHashSet<>();

    Run(Random random, boolean maySleep, BadRecords badRecords) {
      this.random = random;
      stage =
          new SimulatedStage(
              random.nextBoolean() && !maySleep
                  ? OptionalInt.empty()
                  : OptionalInt.of(1 + random.nextInt(3)),
              badRecords);
      trials = new TrialInvariants(stage);
      stage.hasState = random.nextInt(4) == 0;
      stage.maySleep = maySleep;
      outageSince = stage.now;
      busyAt = stage.now;
    }

    void play() {
      stage.run(60);
      versions.add(stage.version);
      checkFallingAsleep();
      for (int i = 0; i < EVENTS && !trials.hasMissedABug(); i++) {
        if (stage.maySleep && random.nextInt(3) == 0) {
          toggleTraffic();
        }
        var event = any(List.of(Event.values()));
        apply(event);
        int seconds = any(List.of(5, 15, 40, 120, 400));
        history.add("%s %s %s for %d s".formatted(event, stage.version, stage.traffic, seconds));
        run(seconds);
      }
      mendCluster();
      run(SECONDS_TO_SETTLE);
      // After a missed bug, the simulation stands still and has no final state to check.
      for (var step :
          List.<Runnable>of(
              this::followAdviceToTryAgain, this::followAdviceToTrust, this::checkEnd)) {
        if (!trials.hasMissedABug()) {
          step.run();
        }
      }
    }

    private void toggleTraffic() {
      stage.traffic = stage.traffic == Traffic.NONE ? Traffic.ALL_PARTITIONS : Traffic.NONE;
      int seconds = any(List.of(5, 300, 400));
      history.add("traffic %s for %d s".formatted(stage.traffic, seconds));
      run(seconds);
    }

    private void checkFallingAsleep() {
      if (stage.maySleep) {
        stage.traffic = Traffic.NONE;
        run((int) IDLE_BEFORE_SLEEP.toSeconds() + 2 * SimulatedStage.STEP_SECONDS);
        assertThat(stage.plan.phase()).isEqualTo(StagePhase.SLEEPING);
        assertThat(stage.pods()).isEmpty();
      }
    }

    /**
     * Requests another try where the status advises it. A version that has needed the place of a
     * working pod waits for the user.
     */
    private void followAdviceToTryAgain() {
      var behaviour = Behaviour.of(stage.version);
      if (behaviour.works() && stage.plan.message().contains(PipelineAnnotations.RESTART)) {
        assertThat(stage.readyPodsOf(stage.plan.history().proven())).isEqualTo(2);
        stage.edit(behaviour);
        run(SECONDS_TO_SETTLE);
      }
    }

    /**
     * Without proven workers, a good version stays blocked if bad records come first. The status
     * then advises trusting it. A missing tolerance would be a defect, and is not excused.
     */
    private void followAdviceToTrust() {
      var plan = stage.plan;
      if (Behaviour.of(stage.version).works()
          && stage.input.badRecords.keepArriving()
          && waitsWithGoodReason(plan)
          && stage.readyPodsOf(plan.history().proven()) == 0
          && plan.forWorkers().baseline().tolerance().allowsFailures()) {
        assertThat(plan.message()).contains("trust the version");
        stage.annotations.put(PipelineAnnotations.TRUST_VERSION, stage.version);
        run(SECONDS_TO_SETTLE);
      }
    }

    private <T> T any(List<T> values) {
      return values.get(random.nextInt(values.size()));
    }

    private Behaviour anyBehaviour() {
      return any(List.of(Behaviour.values()));
    }

    private void apply(Event event) {
      servedAt = stage.now;
      if (event.compareTo(Event.SCALE) <= 0) {
        stage.source = Source.EDIT;
      }
      switch (event) {
        case EDIT -> versions.add(stage.edit(anyBehaviour()));
        case EDIT_WITH_REWIND -> {
          versions.add(stage.edit(anyBehaviour()));
          isRewindWaiting = true;
        }
        case UPGRADE -> upgrade();
        case UNDO -> stage.revertTo(any(versions));
        case OTHER_OUTPUTS -> stage.changeOutputs(anyBehaviour());
        case OTHER_ADDRESS -> stage.changeAddress(anyBehaviour());
        case STANDBY -> {
          stage.standby = stage.maySleep ? 0 : 1 - stage.standby;
          versions.add(stage.edit(anyBehaviour()));
        }
        case SECRET -> changeSecret(stage::changeSecret);
        case ROTATION -> changeSecret(stage::rotateSecret);
        case DEPENDENCY_FAULTS -> timeOutTwice();
        case HIDDEN_WORKERS -> stage.hasReports ^= true;
        case RENAME -> rename();
        case INVALID_EDIT -> stage.source = isApplied() ? Source.EARLIER_SPEC : Source.EDIT;
        case STOP_FIRST ->
            stage.annotations.compute(
                PipelineAnnotations.STOP_FIRST, (key, set) -> set == null ? "*" : null);
        case SUSPEND -> stage.isSuspended ^= true;
        case SCALE -> scale(random.nextInt(5));
        case SKIP -> stopForReplay();
        case TRAFFIC -> stage.traffic = any(List.of(Traffic.values()));
        case KAFKA_OUTAGE -> stage.hasKafka ^= true;
        case OPERATOR_OUTAGE -> stage.hasOperator ^= true;
        case LOST_POD ->
            stage.pods().stream()
                .findFirst()
                .filter(any -> stage.deployment != null)
                .ifPresent(pod -> stage.deployment.pods.remove(pod));
        case SLOW_NODES -> stage.waitForNode = any(List.of(Duration.ZERO, Duration.ofMinutes(3)));
        case QUOTA -> stage.quota = Math.max(1, stage.pods().size());
        default -> throw new IllegalArgumentException(event.name());
      }
    }

    private boolean isApplied() {
      return stage.hasOperator
          && stage.deployment != null
          && stage.plan.rollout() != StagePhase.QUEUED;
    }

    /**
     * Simulates an upgrade of the operator. A new image or default makes a new version, which waits
     * for its turn.
     */
    private void upgrade() {
      var isAtRest =
          stage.plan.phase() == StagePhase.RUNNING
              && stage.plan.version().equals(stage.version)
              && stage.hasOperator
              && !stage.isStoppedForReplay
              && stage.readyPodsOf(stage.version) > 0
              && stage.plan.replicas().count() > 0;
      versions.add(stage.edit(anyBehaviour()));
      stage.source = Source.SAME_SPEC;
      stage.hasTurn = random.nextBoolean();
      if (isAtRest && !stage.hasTurn) {
        assertThat(stage.plan(Optional.of(stage.plan.history())).rollout())
            .isEqualTo(StagePhase.QUEUED);
      }
    }

    /** Changes the Secret. Earlier versions have other values, so an undo cannot lead to them. */
    private void changeSecret(Runnable change) {
      if (stage.hasOperator && stage.predecessor == null && stage.deployment != null) {
        change.run();
        versions.clear();
        versions.add(stage.version);
      }
    }

    /** The second fault hits the next attempt of a canary that the first one has failed. */
    private void timeOutTwice() {
      for (int fault = 0; fault < 2; fault++) {
        trials.startFault();
        stage.timeOutFor(20);
        run(50);
      }
    }

    /** Renames the stage. Earlier versions keep the former name. */
    private void rename() {
      if (stage.deployment != null
          && stage.predecessor == null
          && stage.deployment.version().equals(stage.plan.history().proven())) {
        stage.rename(anyBehaviour());
        versions.clear();
        versions.add(stage.version);
      }
    }

    private void scale(int count) {
      if (stage.replicas.isPresent()) {
        stage.replicas = OptionalInt.of(stage.maySleep ? Math.max(1, count) : count);
      } else if (stage.deployment != null && !stage.plan.replicas().isOwn()) {
        stage.deployment.scale(count);
        replicasBeforeReplay = count;
      }
    }

    private void stopForReplay() {
      if (stage.hasOperator
          && stage.deployment != null
          && stage.source.hasTemplate()
          && !stage.isStoppedForReplay) {
        replicasBeforeReplay = stage.deployment.replicas();
        stage.isStoppedForReplay = true;
      }
    }

    private void mendCluster() {
      // The operator recognizes an edit by the resource's generation, also after its own outage.
      var findsEdit = !stage.hasOperator && stage.source == Source.EDIT;
      stage.hasKafka = true;
      stage.hasOperator = true;
      stage.hasTurn = true;
      stage.hasReports = true;
      stage.isSuspended = false;
      stage.source = findsEdit ? Source.EDIT : Source.SAME_SPEC;
      stage.traffic = Traffic.ALL_PARTITIONS;
      stage.quota = Integer.MAX_VALUE;
      stage.waitForNode = Duration.ZERO;
      stage.annotations.clear();
      servedAt = stage.now;
      run(20);
      stage.source = Source.SAME_SPEC;
      stage.replicas = OptionalInt.of(2);
    }

    private void run(int seconds) {
      for (int i = 0; i < seconds && !trials.hasMissedABug(); i += SimulatedStage.STEP_SECONDS) {
        if (stage.hasOperator && stage.source == Source.EDIT
            || stage.hasKafka && stage.traffic != Traffic.NONE) {
          busyAt = stage.now;
        }
        stage.step();
        trials.check();
        if (trials.hasMissedABug()) {
          return;
        }
        if (stage.hasOperator) {
          checkSleep();
          checkHistory();
          checkStatus();
          continueReplay();
        }
        checkOutage();
      }
    }

    private static int wantedPods(StagePlan plan) {
      return Math.max(plan.replicas().count(), plan.predecessorReplicas());
    }

    private void checkSleep() {
      var plan = stage.plan;
      if (plan.phase() == StagePhase.SLEEPING) {
        assertThat(wantedPods(plan)).isZero();
        assertThat(plan.history().state()).isIn(VersionState.PROVEN, VersionState.ON_TRIAL);
        assertThat(stage.hasKafka && stage.hasLag())
            .as("records wait for a sleeping stage")
            .isFalse();
        if (stage.scaling.at().equals(stage.now)) {
          assertThat(Duration.between(busyAt, stage.now)).isGreaterThanOrEqualTo(IDLE_BEFORE_SLEEP);
        }
      } else if (stage.maySleep && !stage.isSuspended && !stage.isStoppedForReplay) {
        assertThat(wantedPods(plan)).as("workers of a stage that is awake").isPositive();
      }
    }

    private void checkHistory() {
      var history = stage.plan.history();
      assertThat(Behaviour.of(history.proven()).works()).as("the proven version works").isTrue();
      assertThat(stage.plan.forWorkers().proven()).isEqualTo(history.proven());
      assertThat(stage.pods())
          .as("workers that give up good records")
          .noneMatch(SimulatedPod::givesUpGoodRecords);
    }

    private void checkStatus() {
      var plan = stage.plan;
      var message = plan.message();
      assertThat(plan.isHalted()).as("workers that run a trial are halted").isFalse();
      if (message.contains("rolled back to the last proven version")) {
        var holder = stage.predecessor == null ? stage.deployment : stage.predecessor;
        assertThat(holder.version()).isEqualTo(plan.history().proven());
        assertThat(holder.replicas()).isEqualTo(wantedPods(plan));
      }
      if (message.contains("trust the version") && !trials.canGoodVersionFail()) {
        assertThat(Behaviour.of(plan.history().trial().version()).works())
            .as("a good version is blamed")
            .isFalse();
      }
      if (plan.history().state() == VersionState.ROLLED_BACK && wantedPods(plan) > 0) {
        assertThat(plan.phase()).isEqualTo(StagePhase.ROLLOUT_FAILED);
      }
    }

    /**
     * Advances a rewind, which runs when the rollout has ended. The stage has its replicas again
     * afterwards.
     */
    private void continueReplay() {
      if (stage.isStoppedForReplay) {
        assertThat(stage.plan.replicas().count()).isZero();
        assertThat(stage.plan.predecessorReplicas()).isZero();
        stage.isStoppedForReplay = false;
        var resumed = stage.plan(Optional.of(stage.plan.history()));
        if (replicasBeforeReplay > 0 && !stage.isSuspended && stage.replicas.isEmpty()) {
          // An edit meanwhile adds the pod for a standby worker.
          assertThat(wantedPods(resumed))
              .isIn(replicasBeforeReplay, Math.max(replicasBeforeReplay, 1 + stage.standby));
        }
        if (resumed.history().failureOf(resumed.version()).isPresent()
            && resumed.replicas().count() > 0) {
          assertThat(waitsWithGoodReason(resumed)).as("a failed version may start").isTrue();
        }
      } else if (isRewindWaiting
          && stage.source.hasTemplate()
          && stage.plan.unfinishedRollout().isEmpty()) {
        assertThat(stage.plan.version()).isEqualTo(stage.version);
        assertThat(stage.plan.history().failureOf(stage.version)).isEmpty();
        isRewindWaiting = false;
        stopForReplay();
      }
    }

    /**
     * Checks that records do not wait long for a stage that has only bad pods, unless the status
     * says why.
     */
    private void checkOutage() {
      var pods = stage.pods();
      noteProgressTowardsRecords(pods);
      noteHangsLostToAnEarlierCanary(pods);
      hungAt = pods.stream().anyMatch(SimulatedPod::hangs) ? stage.now : hungAt;
      if (pods.stream()
          .flatMap(pod -> pod.problem().stream())
          .anyMatch(problem -> problem.kind() == StartProblem.Kind.NO_NODE)) {
        lackedNodeAt = stage.now;
      }
      if (!stage.hasOperator
          || !stage.hasReports
          || !stage.hasKafka
          || stage.traffic == Traffic.NONE
          || wantedPods(stage.plan) == 0
          // No version works with a wrong Secret, so an earlier turn would not help.
          || stage.isSecretWrong && stage.plan.rollout() == StagePhase.QUEUED
          || pods.stream().anyMatch(SimulatedPod::works)
          || isWithinTolerance()
          || stage.plan.message().contains("continue where they can")
              && pods.stream().anyMatch(SimulatedPod::commitsPartly)
          || waitsWithGoodReason(stage.plan)) {
        servedAt = stage.now;
        outageSince = stage.now;
      }
      checkCeiling();
      assertThat(Duration.between(servedAt, stage.now))
          .as("time without a working version")
          .isLessThanOrEqualTo(allowedOutage(pods).plus(laterDetectionOfHangs()));
    }

    /** Whether a version that works for most records is running a trial that it has not failed. */
    private boolean isWithinTolerance() {
      var plan = stage.plan;
      return (plan.history().state() == VersionState.ON_TRIAL || continuesItsTrialInTheQueue())
          && plan.forWorkers().baseline().tolerance().allowsFailures()
          && stage.pods().stream()
              .anyMatch(
                  pod ->
                      pod.hasCommitted()
                          && Behaviour.of(pod.version()) == Behaviour.SOMETIMES_THROWING);
    }

    /** A queued successor does not interrupt a trial, as {@link QueuedRolloutTest} checks. */
    private boolean continuesItsTrialInTheQueue() {
      return stage.plan.history().state() == VersionState.QUEUED
          && stage.pods().stream()
              .flatMap(pod -> pod.worker().stream())
              .map(worker -> worker.report(false).diagnostics())
              .allMatch(worker -> worker.awaitsProof() && !worker.trial().failedAtRecords());
    }

    /**
     * Whether the stage has a valid reason to wait. The simulation decides whether a rollback is
     * impossible, and the status must say so too.
     */
    private boolean waitsWithGoodReason(StagePlan plan) {
      return !stage.canProvenVersionReturn() && plan.message().contains("cannot be restored");
    }

    private void checkCeiling() {
      if (!stage.version.equals(outageVersion)) {
        outageVersion = stage.version;
        outageSince = stage.now;
      }
      assertThat(Duration.between(outageSince, stage.now))
          .as("whole outage")
          .isLessThanOrEqualTo(OUTAGE_CEILING.plus(laterDetectionOfHangs()));
    }

    /** The manual adds the amount by which the trial duration exceeds 30 seconds. */
    private Duration laterDetectionOfHangs() {
      return hungAt.isAfter(servedAt)
          ? Duration.ofSeconds(Math.max(0, stage.trialDuration.toSeconds() - 30))
          : Duration.ZERO;
    }

    private Duration allowedOutage(List<SimulatedPod> pods) {
      var lacksRoom =
          stage.quota != Integer.MAX_VALUE
              || history.stream().anyMatch(event -> event.startsWith("SLOW_NODES"));
      var mayStart =
          pods.stream().anyMatch(pod -> pod.problem().isPresent())
              && pods.stream().anyMatch(SimulatedPod::isReady);
      var beforeProblem =
          pods.stream()
              .map(SimulatedPod::timeBeforeProblem)
              .max(Duration::compareTo)
              .orElse(Duration.ZERO);
      if (mayStart) {
        return MAX_OUTAGE_WITHOUT_PODS.plus(beforeProblem);
      }
      return lacksRoom || lackedNodeAt.isAfter(servedAt) ? MAX_OUTAGE_WITHOUT_PODS : MAX_OUTAGE;
    }

    /**
     * Restarts the time limit with each old worker that is replaced while the traffic is out of
     * reach. A bad version cannot fail before it gets the records.
     */
    private void noteProgressTowardsRecords(List<SimulatedPod> pods) {
      long before = oldWorkers;
      oldWorkers =
          pods.stream()
              .filter(pod -> pod.isRunning() && !pod.version().equals(stage.plan.version()))
              .count();
      if (stage.traffic == Traffic.OUT_OF_REACH
          && stage.plan.history().state() == VersionState.ON_TRIAL
          && oldWorkers < before) {
        servedAt = stage.now;
      }
    }

    /**
     * Restarts the time limit when the canary of an earlier change takes the partition in which the
     * current one has hung longest. A worker measures hangs per partition.
     */
    private void noteHangsLostToAnEarlierCanary(List<SimulatedPod> pods) {
      var longest = hangingPartitions.stream().findFirst();
      var hanging =
          partitionsOf(pods, stage.plan.version()::equals)
              .filter(partition -> partition.inWork() > 0)
              .map(PartitionReport::partition)
              .toList();
      hangingPartitions.retainAll(hanging);
      hangingPartitions.addAll(hanging);
      Predicate<String> isEarlierCanary =
          version ->
              !version.equals(stage.plan.version())
                  && !version.equals(stage.plan.history().proven());
      if (partitionsOf(pods, isEarlierCanary)
          .anyMatch(one -> longest.equals(Optional.of(one.partition())))) {
        servedAt = stage.now;
      }
    }

    private static Stream<PartitionReport> partitionsOf(
        List<SimulatedPod> pods, Predicate<String> isVersion) {
      return pods.stream()
          .filter(pod -> isVersion.test(pod.version()))
          .flatMap(pod -> pod.worker().stream())
          .flatMap(worker -> worker.report(false).partitions().stream());
    }

    private void checkEnd() {
      var plan = stage.plan;
      if (Behaviour.of(stage.version).works()) {
        assertThat(plan.phase()).isEqualTo(StagePhase.RUNNING);
        assertThat(stage.readyPodsOf(stage.version)).isEqualTo(2);
        assertThat(stage.pods()).hasSize(2);
        assertThat(isRewindWaiting).isFalse();
        checkFallingAsleep();
      } else {
        assertThat(plan.phase()).isEqualTo(StagePhase.ROLLOUT_FAILED);
        if (Behaviour.of(stage.version) == Behaviour.SOMETIMES_THROWING
            && !stage.input.badRecords.keepArriving()
            && stage.canProvenVersionReturn()) {
          assertThat(stage.pods()).as("the retries have ended").allMatch(SimulatedPod::works);
        }
        if (!waitsWithGoodReason(plan)) {
          assertThat(stage.readyPodsOf(plan.history().proven())).isEqualTo(2);
        }
      }
    }
  }
}
