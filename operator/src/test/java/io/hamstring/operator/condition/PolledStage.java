package io.hamstring.operator.condition;

import static io.hamstring.operator.condition.SimulatedOperator.POLL_SECONDS;
import static io.hamstring.operator.condition.SimulatedOperator.STAGE;
import static io.hamstring.operator.telemetry.StageObservations.T0;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.ProcessorKind;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.symptom.StagePace;
import io.hamstring.operator.symptom.SymptomCauses;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.ContainerEnd;
import io.hamstring.operator.telemetry.ContainerExit;
import io.hamstring.operator.telemetry.FencingStatus;
import io.hamstring.operator.telemetry.MembershipLoss;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A stage with two partitions whose rates and workers a test sets, and the operator that polls it.
 */
final class PolledStage {

  private final Map<String, Worker> workers = new TreeMap<>();
  private final Map<SymptomType, Integer> raised = new EnumMap<>(SymptomType.class);
  private final Set<SymptomType> alerts = EnumSet.noneOf(SymptomType.class);
  private final SimulatedOperator operator = new SimulatedOperator();
  private final long[] ends = new long[2];
  private final long[] committed = new long[2];
  private int[] arriving = {0, 0};
  private int[] capacity = {100, 100};
  private StagePace pace = new StagePace(Duration.ZERO, 0, false, Optional.empty());
  private boolean isKafkaDown;
  private long second;
  private Consumer<StageObservations> findings = poll -> {};
  private int firstPartition;

  /** A pod, whose changes the next poll sees. */
  final class Worker {
    private final String pod;
    private Report report;
    private ContainerEnd end = ContainerEnd.NONE;
    private int deaths;
    private boolean answers;
    private boolean isListed;
    private boolean terminating;

    private Worker(String pod) {
      this.pod = pod;
      start();
    }

    void start() {
      report = Report.of(pod, deaths + 1).startedAt(second);
      answers = true;
      isListed = true;
    }

    Report report() {
      return report;
    }

    void freeze() {
      answers = false;
    }

    void leaveGroup() {
      isListed = false;
    }

    void rejoin() {
      report.recovered(FailureKind.MEMBERSHIP_LOST, second);
      answers = true;
      isListed = true;
    }

    void die(boolean isOutOfMemory) {
      answers = false;
      showEnd(isOutOfMemory);
    }

    void showEnd(boolean isOutOfMemory) {
      deaths++;
      end = new ContainerEnd(end.count() + 1, T0.plusSeconds(second), isOutOfMemory);
    }

    void exit(int code) {
      die(false);
      end =
          new ContainerEnd(
              end.count(), end.at(), false, null, null, new ContainerExit(code, "Error"));
    }

    /**
     * Restarts the container, although the pod's status does not show the end of the previous one.
     */
    void restartUnnoticed() {
      start();
      report = Report.of(pod, deaths + 2).startedAt(second);
    }

    /**
     * Restarts the container, with a restart count but no {@code lastState} in the pod's status.
     */
    void restartWithoutLastState() {
      deaths++;
      end = new ContainerEnd(end.count() + 1, null, false);
      start();
    }

    /** The process takes the next restart number, as after a conflict of IDs. */
    void renewIds() {
      long startedAt = Duration.between(T0, report.report().startedAt()).toSeconds();
      report = Report.of(pod, report.report().restart() + 1).startedAt(startedAt);
    }

    void loseSidecar(boolean isOutOfMemory) {
      end =
          new ContainerEnd(
              end.count() + 1, T0.plusSeconds(second), isOutOfMemory, "scorer", null, null);
    }

    void evict(String reason) {
      answers = false;
      isListed = false;
      end = new ContainerEnd(end.count(), T0.plusSeconds(second), false, null, reason, null);
    }

    void terminate() {
      terminating = true;
    }

    private boolean isReady() {
      return answers && report.report().recovery() == null;
    }

    private void addTo(StageObservations poll) {
      poll.worker(
          new WorkerObservation(
                  pod,
                  end.eviction() == null ? "Running" : "Failed",
                  isReady(),
                  deaths,
                  end.at() == null ? 0 : deaths,
                  answers ? report.report() : null,
                  null,
                  answers ? null : "timed out",
                  terminating,
                  end,
                  OptionalLong.empty())
              .at(T0.plusSeconds(second)));
      if (isListed) {
        poll.member(report.report().instanceId());
      }
    }
  }

  Worker worker(String pod) {
    return workers.computeIfAbsent(pod, Worker::new);
  }

  /** Sets how many records arrive per second in each partition. */
  void receive(int... rates) {
    arriving = rates;
  }

  void process(int... rates) {
    capacity = rates;
  }

  void setPace(StagePace other) {
    pace = other;
  }

  void setProcessor(ProcessorKind kind) {
    operator.setProcessor(kind);
  }

  void setKafkaDown(boolean isDown) {
    isKafkaDown = isDown;
  }

  void removeFirstPartition() {
    firstPartition = 1;
  }

  /** The time of the latest poll. */
  long second() {
    return second;
  }

  long committed(int partition) {
    return committed[partition];
  }

  /** Sets what each poll finds in Kafka besides the offsets. */
  void find(Consumer<StageObservations> more) {
    findings = more;
  }

  void findGhosts(FencingStatus status) {
    operator.updateFencing(status);
  }

  void rewind() {
    Arrays.fill(committed, 0);
  }

  void suspendAndResume() {
    operator.markWithoutWorkers();
  }

  void restartOperator() {
    operator.restart();
  }

  void run(int seconds) {
    for (long end = second + seconds; second < end; ) {
      second += POLL_SECONDS;
      operator.record(poll());
      judge(T0.plusSeconds(second));
    }
  }

  /** Lets time pass without polls, as between the start of an operator and its first poll. */
  void runWithoutPolls(int seconds) {
    for (long end = second + seconds; second < end; ) {
      second += POLL_SECONDS;
      judge(T0.plusSeconds(second));
    }
  }

  private StageObservation poll() {
    var poll = StageObservations.at(second);
    workers.values().forEach(worker -> worker.addTo(poll));
    if (isKafkaDown) {
      return poll.unreachable().build();
    }
    for (int i = firstPartition; i < ends.length; i++) {
      ends[i] += (long) arriving[i] * POLL_SECONDS;
      committed[i] = Math.min(ends[i], committed[i] + (long) capacity[i] * POLL_SECONDS);
      poll.partition(i, committed[i], ends[i]);
    }
    findings.accept(poll);
    return poll.build();
  }

  private void judge(Instant now) {
    int ready = (int) workers.values().stream().filter(Worker::isReady).count();
    var status =
        new StageWorkerStatus(STAGE, workers.size(), ready, 0, StagePhase.RUNNING, null, "");
    var before = active();
    operator.updateConditions(status, pace, now);
    active().stream()
        .filter(type -> !before.contains(type))
        .forEach(
            type -> {
              raised.merge(type, 1, Integer::sum);
              if (SymptomCauses.causeOf(type, operator.conditions().activeIn(STAGE)).isEmpty()) {
                alerts.add(type);
              }
            });
  }

  private Set<SymptomType> active() {
    return operator.conditions().activeSymptoms().getOrDefault(STAGE, Map.of()).keySet();
  }

  /** The active symptoms that no other one explains. */
  List<SymptomType> causes() {
    var active = operator.conditions().activeIn(STAGE);
    return active().stream().filter(type -> SymptomCauses.causeOf(type, active).isEmpty()).toList();
  }

  ObservationWindow window() {
    return operator.window();
  }

  List<MembershipLoss.Cause> losses() {
    return window().lossesAfter(Instant.EPOCH).stream().map(MembershipLoss::cause).toList();
  }

  /** Status, reason and message. */
  String condition(String type) {
    var observed = operator.conditions().conditions().get(type).observed();
    return observed.status().text() + " " + observed.reason() + ": " + observed.message();
  }

  /** The symptoms that have ever been active. */
  Set<SymptomType> raised() {
    return raised.keySet();
  }

  int timesRaised(SymptomType type) {
    return raised.getOrDefault(type, 0);
  }

  /** The symptoms that have begun since the last call, and that no other one explained. */
  Set<SymptomType> takeAlerts() {
    var taken = Set.copyOf(alerts);
    alerts.clear();
    return taken;
  }
}
