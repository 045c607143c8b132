package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.offsets.TimeMark;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Runs a stage with timers on the workers of {@link StageSimulation}, with their kills, aborts and
 * rebalances. Timers also take time, fail, crash and have their outputs refused. A user fixes or
 * skips the timers that block, and rewinds partitions. The run depends only on protocol and seed,
 * and checks these rules:
 *
 * <ol>
 *   <li>Since its latest rewind, each partition has the outputs of the {@link TimerModel}, in
 *       order.
 *   <li>No output is before a committed time of its partition.
 *   <li>Only a rejected record is dead-lettered, and no record is blamed for a timer's exception.
 *   <li>All timers fire without further input.
 * </ol>
 */
final class TimerSimulation implements SimulatedStage.Programs {

  /** The last partition stays empty. */
  private static final int PARTITIONS = 3;

  private static final int STEPS_WITH_FAULTS = 6_000;
  private static final int MAX_STEPS_TO_REST = 300_000;

  // The names of timers that always fail. The user skips the first three, and fixes the last.
  private static final String THROWS = "throws";
  private static final String CRASHES = "crashes";
  private static final String REFUSED = "refused";
  private static final String FIXABLE = "fixable";

  private static final List<String> SKIPPED = List.of(THROWS, CRASHES, REFUSED);
  private static final List<String> BAD = List.of(THROWS, CRASHES, REFUSED, FIXABLE);

  enum Path {
    TIMER_FAILS_ONCE,
    TIMER_CRASHES_ONCE,
    TIMER_WAITS_FOR_A_SERVICE,
    THROWING_TIMER_IS_SKIPPED,
    CRASHING_TIMER_IS_SKIPPED,
    REFUSED_TIMER_IS_SKIPPED,
    TIMER_IS_FIXED,
    REWIND
  }

  final PathCounts paths = new PathCounts();
  private final SimulatedKafka kafka;
  private final Random random;
  private final SortedTopic input;
  private final SimulatedStage stage;
  private final List<Run> runs = new ArrayList<>();
  private final Set<Long> fixedTimes = new HashSet<>();
  private TimerCommands nextCommands;
  private long time = 1_000;
  private int written;
  private int checkedOutputs;
  private int requests;
  private boolean hasFaults = true;

  /** What a partition has committed since it started at an offset with empty state. */
  private static final class Run {
    private final long start;
    private final List<String> outputs = new ArrayList<>();

    /** The lowest timestamp that the next output can have. */
    private long floor;

    Run(long start) {
      this.start = start;
    }
  }

  TimerSimulation(RebalanceProtocol protocol, long seed) {
    kafka = SimulatedKafka.faulty(seed, protocol, new SimulatedKafka.Faults(300, 40, 600, 100));
    random = kafka.random();
    input = SortedTopic.create(kafka, PARTITIONS);
    kafka.create(SimulatedKafka.OUT, PARTITIONS, Integer.MAX_VALUE);
    kafka.create(SimulatedKafka.DEAD_LETTERS, PARTITIONS, Integer.MAX_VALUE);
    kafka.rejectOutputs(
        output -> output.topic().equals(SimulatedKafka.OUT) && output.text().contains(REFUSED));
    IntStream.range(0, PARTITIONS).forEach(_ -> runs.add(new Run(0)));
    var setup =
        new SimulatedStage.Setup(
            new MemoryBudget(64 << 20),
            RecordLimits.NONE,
            seed % 4 == 3,
            SimulatedStage.BATCH_SIZE);
    stage = new SimulatedStage(kafka, setup, this);
  }

  void run() {
    for (int step = 0; step < STEPS_WITH_FAULTS; step++) {
      // The input pauses at times, so that only the published time fires timers.
      time += random.nextInt(3);
      if (step % 1_000 < 600 && random.nextInt(8) == 0) {
        write();
      }
      if (random.nextInt(50) == 0) {
        input.publish(time);
      }
      if (step % 2_500 == 2_499) {
        rewind(random.nextInt(PARTITIONS - 1));
      }
      step();
    }
    hasFaults = false;
    stage.stopFaults();
    time += 1_000_000;
    input.publish(time);
    for (int step = 0; runs.stream().anyMatch(run -> run.floor < time); step++) {
      if (step == MAX_STEPS_TO_REST) {
        throw new SimulationError("the timers do not fire without faults: " + stage.states());
      }
      step();
    }

    for (int number = 0; number < PARTITIONS; number++) {
      assertThat(runs.get(number).outputs).isEqualTo(expectedIn(number));
    }
    assertThat(kafka.outputs(SimulatedKafka.DEAD_LETTERS))
        .allMatch(deadLetter -> deadLetter.text().equals("reject"));
  }

  private void write() {
    int partition = random.nextInt(PARTITIONS - 1);
    var name = List.of("t", "first", "second").get(random.nextInt(3));
    int kind = random.nextInt(100);
    if (++written % 60 == 0) {
      var bad = BAD.get(written / 60 % BAD.size());
      input.write(partition, time, "bad" + written, "set " + bad + " " + (time + 100));
    } else if (kind < 5) {
      kafka.writeGap(Scenario.partition(partition));
    } else {
      var set = "set " + name + " " + (time + random.nextInt(-20, 400));
      var command = kind < 8 ? "reject" : kind < 20 ? "cancel " + name : kind < 40 ? "echo" : set;
      input.write(partition, time, "k" + random.nextInt(8), command);
    }
  }

  private List<String> expectedIn(int number) {
    var records =
        kafka.committedRecords(Scenario.partition(number)).stream()
            .filter(record -> record.offset() >= runs.get(number).start)
            .toList();
    return TimerModel.outputsOf(records, SKIPPED::contains);
  }

  private void step() {
    stage.step();
    // A mark without a record's offset belongs to a timer.
    stage.spareGoodRecords(PARTITIONS, (_, offset) -> offset >= 0);
    collectOutputs();
    if (random.nextInt(20) == 0) {
      for (var worker : List.copyOf(stage.workers())) {
        worker.processingLoop.partitions().all().forEach(this::applyRemedy);
      }
    }
  }

  private void collectOutputs() {
    var outputs = kafka.outputs(SimulatedKafka.OUT);
    for (var output : outputs.subList(checkedOutputs, outputs.size())) {
      var run = runs.get(output.source().partition().number());
      assertThat(output.timestamp()).as(output.text()).isGreaterThanOrEqualTo(run.floor);
      run.outputs.add(output.text());
    }
    checkedOutputs = outputs.size();
    for (int number = 0; number < PARTITIONS; number++) {
      var offset = kafka.offset(Scenario.partition(number));
      long committed = offset.map(one -> TimeMark.in(one.metadata()).orElse(0)).orElse(0L);
      runs.get(number).floor = Math.max(runs.get(number).floor, committed);
    }
  }

  // The user

  /** Acts on any worker's report, which can be that of a former owner. */
  private void applyRemedy(PartitionState state) {
    PartitionWait wait = state.report().waiting();
    if (wait == null || wait.reason() != WaitReason.POISON_RECORD) {
      return;
    }
    assertThat(wait.code()).isIn(ProblemCode.TIMER_FAILED, ProblemCode.WORKER_CRASHES);
    var timer = state.timers.next().filter(_ -> wait.code() == ProblemCode.TIMER_FAILED);
    var name = timer.map(blocked -> blocked.name()).orElse("");
    if (SKIPPED.contains(name)) {
      paths.countIf(name.equals(THROWS), Path.THROWING_TIMER_IS_SKIPPED);
      paths.countIf(name.equals(CRASHES), Path.CRASHING_TIMER_IS_SKIPPED);
      paths.countIf(name.equals(REFUSED), Path.REFUSED_TIMER_IS_SKIPPED);
      var id = timer.orElseThrow().id();
      request(state.partition, old -> ReplayMetadata.timerSkipped(old, nextRequest(), id));
    } else if (wait.detail().contains("crashed or was killed")) {
      // A kill during an attempt counts as a crash.
      request(state.partition, old -> ReplayMetadata.retried(old, nextRequest()));
    } else if (name.equals(FIXABLE)) {
      paths.count(Path.TIMER_IS_FIXED);
      fixedTimes.add(timer.orElseThrow().time().toEpochMilli());
    }
  }

  private String nextRequest() {
    return "r" + ++requests;
  }

  private void request(Partition partition, UnaryOperator<String> change) {
    stage.restartAround(
        () -> {
          var old = kafka.offset(partition).orElseThrow();
          kafka.setOffset(
              partition, new CommittedOffset(old.position(), change.apply(old.metadata())));
        });
  }

  private void rewind(int number) {
    var partition = Scenario.partition(number);
    stage.restartAround(
        () -> {
          collectOutputs();
          var done = runs.get(number).outputs;
          assertThat(expectedIn(number).stream().limit(done.size()).toList()).isEqualTo(done);
          long offset = random.nextLong(kafka.committed(partition) + 1);
          var old = kafka.offset(partition).map(CommittedOffset::metadata).orElse("");
          var metadata = ReplayMetadata.rewound(old, nextRequest(), offset, Instant.EPOCH);
          kafka.setOffset(partition, new CommittedOffset(Position.at(offset), metadata));
          runs.set(number, new Run(offset));
          paths.countIf(!done.isEmpty(), Path.REWIND);
        });
  }

  // The program

  @Override
  public StageProcessor<?> next() {
    nextCommands = new TimerCommands();
    return nextCommands.asStage();
  }

  @Override
  public void started(SimulatedWorker worker) {
    worker.processingLoop.follow(() -> Optional.of(SortedTopic.chain(true)));
    nextCommands.afterRecord = _ -> takeTime(worker);
    nextCommands.afterTimer = timer -> disturb(worker, timer);
  }

  private void takeTime(SimulatedWorker worker) {
    worker.takes(Duration.ofMillis(random.nextInt(random.nextInt(30) == 0 ? 2_000 : 10)), () -> {});
  }

  private void disturb(SimulatedWorker worker, Timer timer) throws ProcessorUnavailableException {
    int fault = hasFaults ? random.nextInt(40) : Integer.MAX_VALUE;
    if (fault == 0 || timer.name().equals(CRASHES)) {
      paths.countIf(fault == 0, Path.TIMER_CRASHES_ONCE);
      throw new SimulatedWorker.ProcessCrash();
    }
    takeTime(worker);
    boolean isUnfixed = timer.name().equals(FIXABLE) && !fixedTimes.contains(timer.time());
    if (fault == 1 || isUnfixed || timer.name().equals(THROWS)) {
      paths.countIf(fault == 1, Path.TIMER_FAILS_ONCE);
      throw new IllegalStateException("the timer fails");
    }
    if (fault == 2) {
      paths.count(Path.TIMER_WAITS_FOR_A_SERVICE);
      throw new ProcessorUnavailableException("the service is down", null);
    }
  }
}
