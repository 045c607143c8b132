package io.hamstring.operator.status;

import static io.hamstring.operator.telemetry.StageObservations.T0;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.api.v1alpha1.HamstringPipelineStatus;
import io.hamstring.contract.offsets.CommitMetadata;
import io.hamstring.contract.offsets.TimeMark;
import io.hamstring.contract.report.ReportExtensions;
import io.hamstring.contract.report.TimeReport;
import io.hamstring.contract.report.TimeReport.Awaited;
import io.hamstring.contract.report.TimeReport.PartitionTime;
import io.hamstring.contract.report.TimeReport.StageTime;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.operator.autoscaler.ScalingPlan;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.desired.StagePhase;
import io.hamstring.operator.resources.ApplyResult;
import io.hamstring.operator.spec.Mappers;
import io.hamstring.operator.spec.SpecResolver;
import io.hamstring.operator.spec.TestSpecs;
import io.hamstring.operator.status.PipelineState.ReconcileOutcome;
import io.hamstring.operator.status.PipelineState.WrittenStatus;
import io.hamstring.operator.symptom.ObservedCondition;
import io.hamstring.operator.symptom.SymptomCauses;
import io.hamstring.operator.symptom.SymptomType;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.OffsetOrigins;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PartitionOffsets;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.StageObservations;
import io.hamstring.operator.telemetry.StageObservations.Report;
import io.hamstring.operator.telemetry.StageWorkerStatus;
import io.hamstring.operator.telemetry.TelemetryConfig;
import io.hamstring.operator.telemetry.TelemetryStore;
import io.hamstring.operator.telemetry.TimeScale;
import io.hamstring.operator.telemetry.TopicProblem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A sorted chain whose partitions a test controls, and the operator's real evaluation of its polls.
 * The stages are {@link #first}, {@link #second} and {@link #sort}, with one worker each.
 */
public final class SimulatedChain {

  private static final int POLL_SECONDS = 5;
  private static final Duration LATENESS = Duration.ofSeconds(30);
  private static final TelemetryConfig CONFIG =
      new TelemetryConfig(Duration.ofSeconds(POLL_SECONDS), TimeScale.REAL_TIME);

  private static final String SPEC =
      """
      kafka: {bootstrapServers: 'kafka:9092'}
      stages:
        - {name: first, type: repartition, inputs: {topics: [in]}, outputs: {topics: [keyed]}, suspend: %s}
        - {name: second, type: repartition, inputs: {topics: [keyed]}, outputs: {topics: [%s]}}
        - name: sorted
          type: sort
          inputs: {topics: [rekeyed]}
          outputs: {topics: [out]}
          config: {lateness: %s, late: %s}
          onPoison: {deadLetterTopic: dead}
      suspend: %s
      """;

  public final Stage first = new Stage("first", "in", null, Duration.ZERO);
  public final Stage second = new Stage("second", "keyed", first, Duration.ZERO);
  public final Stage sort = new Stage("sorted", "rekeyed", second, LATENESS);

  private final List<Stage> stages = List.of(first, second, sort);
  private final Set<String> raised = new TreeSet<>();
  private final Set<String> alerts = new TreeSet<>();
  private TelemetryStore store = new TelemetryStore();
  private String lateness = "30s";
  private String late = "forward";
  private String outputOfSecond = "rekeyed";
  private boolean suspendsFirst;
  private boolean suspendsAll;
  private boolean isKafkaDown;
  private boolean isReconciled;
  private PipelineState state;
  private HamstringPipelineStatus status;
  private int statusWrites;
  private Instant now = T0;

  /** An input partition. By default, it is idle and its time follows the clock or its upstream. */
  public static final class Input {
    public Instant time;
    public long committed = -1;
    public long end;
    public long hiddenByTransaction;

    /** Records per poll. */
    public long arriving;

    public long capacity = 1000;
    public boolean holdsTime;

    /** Whether the worker reports the clock as its progress, whatever it publishes. */
    public boolean followsClock;

    public boolean isPaced;
    public boolean isOwned = true;
    public boolean hasDueWork;
    public long buffered;
    public TimeReport.Timers timers;
    public PartitionWait wait;
  }

  /** A stage and its worker. */
  public final class Stage {
    public final List<Input> inputs = new ArrayList<>(List.of(new Input(), new Input()));
    public boolean hasWorker = true;
    public boolean publishesTime = true;
    public String readFailure;
    public String unfitOutput;
    public long lateRecords;
    public long deadLetters;
    private final String name;
    private final String topic;
    private final Stage upstream;
    private final Duration lateness;
    private long startedAt;

    private Stage(String name, String topic, Stage upstream, Duration lateness) {
      this.name = name;
      this.topic = topic;
      this.upstream = upstream;
      this.lateness = lateness;
    }

    public Input input(int partition) {
      return inputs.get(partition);
    }

    private boolean isSuspended() {
      return suspendsAll || suspendsFirst && this == first;
    }

    private boolean runs() {
      return hasWorker && !isSuspended();
    }

    private Instant time() {
      return inputs.stream().anyMatch(input -> input.time == null)
          ? null
          : inputs.stream().map(input -> input.time).min(Instant::compareTo).orElseThrow();
    }

    private void advance() {
      startedAt = runs() ? startedAt : seconds() + POLL_SECONDS;
      // The delay of a healthy chain varies from poll to poll.
      var progress = upstream == null ? now.minusMillis(seconds() * 370 % 1500) : upstream.time();
      for (var input : inputs) {
        input.end += input.arriving;
        if (!runs() || !input.isOwned || input.isPaced || input.wait != null) {
          continue;
        }
        input.committed = Math.min(input.end, Math.max(0, input.committed) + input.capacity);
        if (!publishesTime) {
          input.time = null;
        } else if (progress != null && !input.holdsTime && readFailure == null) {
          input.time = progress.minus(lateness);
        }
      }
    }

    private StageObservation poll() {
      var builder = StageObservations.at(seconds());
      if (runs()) {
        builder.worker(report());
      }
      if (isKafkaDown) {
        return builder.unreachable().build();
      }
      if (unfitOutput != null) {
        builder.topicProblem("out", TopicProblem.Kind.UNFIT_FOR_SORTING, unfitOutput);
      }
      var metadata = new HashMap<Partition, CommitMetadata>();
      var poll =
          builder.origins(new OffsetOrigins(null, Map.of(), metadata, name, Map.of())).build();
      for (var input : inputs) {
        var partition = new Partition(topic, inputs.indexOf(input));
        poll.partitions()
            .put(
                partition,
                new PartitionOffsets(
                    MaybeUnknownLong.of(input.committed),
                    MaybeUnknownLong.of(0),
                    MaybeUnknownLong.of(input.end),
                    MaybeUnknownLong.of(input.end + input.hiddenByTransaction)));
        if (input.time != null) {
          var text = new TimeMark(input.time.toEpochMilli()).appendTo("");
          metadata.put(partition, CommitMetadata.parse(text));
        }
      }
      return poll;
    }

    private WorkerReport report() {
      var owned = inputs.stream().filter(input -> input.isOwned).toList();
      var times =
          new TimeReport(
              owned.stream().map(this::timeOf).toList(),
              new StageTime(null, time(), topic, 0, readFailure),
              List.of(),
              lateRecords);
      return Report.of(name + "-0", 1)
          .at(seconds())
          .startedAt(startedAt)
          .deadLettered(deadLetters)
          .partitions(owned.stream().map(this::reportOf).toList())
          .report()
          .with(ReportExtensions.NONE.withTime(publishesTime ? times : null));
    }

    private PartitionReport reportOf(Input input) {
      return new PartitionReport(
          topic,
          inputs.indexOf(input),
          1,
          T0,
          input.committed,
          input.committed,
          0,
          0,
          input.isPaced,
          null,
          input.wait);
    }

    private PartitionTime timeOf(Input input) {
      return new PartitionTime(
          topic,
          inputs.indexOf(input),
          input.followsClock ? now : input.time,
          input.time,
          input.isPaced ? T0 : null,
          input.hasDueWork,
          input.isPaced
              ? Awaited.OTHER_PARTITIONS
              : input.followsClock ? Awaited.CLOCK : Awaited.RECORDS,
          input.buffered,
          input.timers);
    }

    private StageWorkerStatus workers() {
      return new StageWorkerStatus(
          name, isSuspended() ? 0 : 1, runs() ? 1 : 0, 0, StagePhase.RUNNING, null, "");
    }

    /** The stage's active symptom of this type, or null. */
    public ObservedCondition problem(SymptomType type) {
      return state.conditions().activeIn(name).get(type);
    }
  }

  /** A chain that has been idle and healthy for a minute. */
  public static SimulatedChain running() {
    var chain = new SimulatedChain();
    chain.run(60);
    return chain;
  }

  public void rejectLateRecords() {
    late = "reject";
    isReconciled = false;
  }

  /** No stage writes the sort's input any longer. */
  public void letSortReadASource() {
    outputOfSecond = "other";
    isReconciled = false;
  }

  public void suspendFirstStage(boolean suspend) {
    suspendsFirst = suspend;
    isReconciled = false;
  }

  public void suspendPipeline(boolean suspend) {
    suspendsAll = suspend;
    isReconciled = false;
  }

  /** Raises the sort's {@code lateness} from 30 seconds to an hour. Its clock cannot go back. */
  public void raiseLateness() {
    lateness = "1h";
    sort.inputs.forEach(input -> input.holdsTime = true);
    isReconciled = false;
  }

  public void setKafkaDown(boolean isDown) {
    isKafkaDown = isDown;
  }

  /** Forgets everything except the stored status. */
  public void restartOperator() {
    state = null;
    store = new TelemetryStore();
    reconcile();
    writeStatus();
  }

  public void run(int seconds) {
    for (int second = 0; second < seconds; second += POLL_SECONDS) {
      now = now.plusSeconds(POLL_SECONDS);
      if (!isReconciled) {
        reconcile();
      }
      for (var stage : stages) {
        stage.advance();
        store.record(key().stage(stage.name), Duration.ofMinutes(10), stage.poll());
      }
      state =
          new StateEvaluator(store, CONFIG)
              .afterPoll(state, workers(), Map.of(), ScalingPlan.NONE, now);
      noteProblems();
      writeStatus();
    }
  }

  /** Runs until a stage has this symptom, for at most 20 minutes, and returns the seconds. */
  public long secondsUntil(SymptomType type) {
    long start = seconds();
    while (seconds() < start + 1200 && stages.stream().allMatch(one -> one.problem(type) == null)) {
      run(POLL_SECONDS);
    }
    return seconds() - start;
  }

  private void reconcile() {
    var manifest =
        "metadata: {name: orders, namespace: shop, uid: u, generation: 1}\nspec:\n"
            + SPEC.formatted(suspendsFirst, outputOfSecond, lateness, late, suspendsAll).indent(2);
    var resource = Mappers.JSON.convertValue(TestSpecs.tree(manifest), HamstringPipeline.class);
    resource.setStatus(status);
    var evaluator = new StateEvaluator(store, CONFIG);
    if (state == null) {
      evaluator.restoreWindows(resource);
    }
    state =
        evaluator.afterReconcile(
            state, resource, outcomeOf(resource), workers(), Map.of(), ScalingPlan.NONE, now);
    isReconciled = true;
  }

  private static ReconcileOutcome outcomeOf(HamstringPipeline resource) {
    var resolved = SpecResolver.resolve(resource);
    var pipeline = resolved.pipeline().orElseThrow(() -> new AssertionError(resolved.problems()));
    return new ReconcileOutcome(
        resource,
        resolved,
        pipeline,
        null,
        ApplyResult.SUCCESS,
        null,
        ReconcileBlocker.NONE,
        SecretGracePeriod.NONE);
  }

  private List<StageWorkerStatus> workers() {
    return stages.stream().map(Stage::workers).toList();
  }

  private void noteProblems() {
    for (var stage : stages) {
      var active = state.conditions().activeIn(stage.name);
      for (var type : active.keySet()) {
        raised.add(stage.name + " " + type.id());
        if (SymptomCauses.causeOf(type, active).isEmpty()) {
          alerts.add(stage.name + " " + active.get(type).reason());
        }
      }
    }
  }

  private void writeStatus() {
    var fresh = new StatusBuilder(store).build(state, now);
    if (StatusUpdater.isDue(status, fresh, Duration.between(state.written().at(), now), 1)) {
      status = fresh;
      statusWrites++;
      state = state.with(new WrittenStatus(fresh, now, 0));
    }
  }

  private long seconds() {
    return Duration.between(T0, now).toSeconds();
  }

  public PipelineKey key() {
    return PipelineKey.of(state.pipeline().orElseThrow());
  }

  public PipelineState state() {
    return state;
  }

  public TelemetryStore store() {
    return store;
  }

  HamstringPipelineStatus status() {
    return status;
  }

  int statusWrites() {
    return statusWrites;
  }

  /** The stage and type of each symptom that has ever been active. */
  Set<String> raised() {
    return raised;
  }

  /** The stage and reason of each symptom that was ever active without another one as its cause. */
  Set<String> alerts() {
    return alerts;
  }

  /** The active symptoms of these types in all stages. */
  public List<ObservedCondition> problems(SymptomType... types) {
    return stages.stream()
        .flatMap(stage -> Stream.of(types).map(stage::problem))
        .filter(Objects::nonNull)
        .toList();
  }
}
