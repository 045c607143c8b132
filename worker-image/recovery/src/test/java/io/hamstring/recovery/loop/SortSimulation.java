package io.hamstring.recovery.loop;

import static io.hamstring.recovery.loop.DisturbedSort.LATENESS;
import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.offsets.TimeMark;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Runs the real sort on live input, on the workers of {@link StageSimulation} with their kills,
 * aborts, rebalances and trials. Calls without records also take time, fail, crash and have their
 * outputs refused. The run depends only on protocol and seed, and checks these rules:
 *
 * <ol>
 *   <li>Each record is written or dead-lettered once, and only a late one is dead-lettered.
 *   <li>No output is before an earlier output or a committed time of its partition.
 *   <li>No commit removes or lowers a committed time.
 *   <li>A late record never blocks its partition.
 *   <li>The buffer empties without further input, as time passes or the stage is removed.
 * </ol>
 */
final class SortSimulation implements SimulatedStage.Programs {

  /** The last partition stays empty. */
  private static final int PARTITIONS = 4;

  private static final int STEPS_WITH_FAULTS = 4_000;
  private static final int MAX_STEPS_TO_REST = 200_000;
  private static final String REFUSED = "refused";
  private static final String OLD = "old";

  enum Path {
    DUE_CALL_FAILS,
    DUE_CALL_CRASHES,
    DUE_WORK_BLOCKS,
    LATE_RECORD_IS_REJECTED,
    BUFFER_IS_DRAINED
  }

  final PathCounts paths = new PathCounts();
  private final SimulatedKafka kafka;
  private final Random random;
  private final boolean isNonBlocking;
  private final boolean endsWithDrain;
  private final SimulatedStage stage;
  private final List<String> written = new ArrayList<>();
  private final Set<String> fixed = new HashSet<>();

  /** By partition, the lowest timestamp that the next output can have. */
  private final long[] floors = new long[PARTITIONS];

  private final long[] committedTimes = new long[PARTITIONS];
  private DisturbedSort nextSort;
  private int checkedOutputs;
  private boolean hasFaults = true;
  private boolean drains;

  SortSimulation(RebalanceProtocol protocol, long seed) {
    kafka = SimulatedKafka.faulty(seed, protocol, new SimulatedKafka.Faults(300, 40, 600, 100));
    random = kafka.random();
    isNonBlocking = seed % 2 == 0;
    endsWithDrain = seed % 3 == 2;
    kafka.advanceTime(Duration.ofDays(1));
    for (var topic :
        List.of(
            SimulatedKafka.TOPIC,
            ChangelogTopics.name("group", SimulatedKafka.TOPIC),
            SimulatedKafka.OUT,
            SimulatedKafka.DEAD_LETTERS)) {
      kafka.create(topic, PARTITIONS, Integer.MAX_VALUE);
    }
    kafka.rejectOutputs(
        output ->
            hasFaults
                && output.topic().equals(SimulatedKafka.OUT)
                && output.text().startsWith(REFUSED)
                && !fixed.contains(output.text()));
    stage =
        new SimulatedStage(
            kafka,
            new SimulatedStage.Setup(
                new MemoryBudget(64 << 20),
                RecordLimits.NONE,
                seed % 4 == 3,
                SimulatedStage.BATCH_SIZE),
            this);
  }

  void run() {
    for (int step = 0; step < STEPS_WITH_FAULTS; step++) {
      if (random.nextInt(5) == 0) {
        write();
      }
      step();
    }
    hasFaults = false;
    stage.stopFaults();
    runUntil(() -> kafka.lag() == 0);
    drains = endsWithDrain;
    paths.countIf(drains && results().size() < written.size(), Path.BUFFER_IS_DRAINED);
    runUntil(() -> results().size() >= written.size() && stage.usedMemory() == 0);

    assertThat(results()).containsExactlyInAnyOrderElementsOf(written);
    for (var deadLetter : kafka.outputs(SimulatedKafka.DEAD_LETTERS)) {
      assertThat(deadLetter.text()).startsWith(OLD);
      paths.count(Path.LATE_RECORD_IS_REJECTED);
    }
  }

  /** An old record may be late. One that is a day ahead is released only by a drain. */
  private void write() {
    var partition = new Partition(SimulatedKafka.TOPIC, random.nextInt(PARTITIONS - 1));
    long lateness = LATENESS.toMillis();
    long time = kafka.now() / 1_000_000 - random.nextLong(lateness);
    int kind = random.nextInt(200);
    if (kind < 10) {
      kafka.writeGap(partition);
      return;
    }
    var name = "good";
    if (kind < 40) {
      name = OLD;
      time -= random.nextLong(20 * lateness);
    } else if (kind < 42) {
      name = REFUSED;
    } else if (kind < 45 && endsWithDrain) {
      time += Duration.ofDays(1).toMillis();
    }
    written.add("%s %d @%d".formatted(name, written.size(), time));
    kafka.write(partition, List.of(written.getLast()));
  }

  private List<String> results() {
    var results = new ArrayList<String>();
    for (var topic : List.of(SimulatedKafka.OUT, SimulatedKafka.DEAD_LETTERS)) {
      kafka.outputs(topic).forEach(output -> results.add(output.text()));
    }
    return results;
  }

  private void runUntil(BooleanSupplier isDone) {
    for (int step = 0; step % 100 != 0 || !isDone.getAsBoolean(); step++) {
      if (step == MAX_STEPS_TO_REST) {
        throw new SimulationError("the sort does not finish without faults: " + stage.states());
      }
      step();
    }
  }

  private void step() {
    stage.step();
    stage.spareGoodRecords(PARTITIONS, (_, _) -> true);
    checkOrder();
    stage.workers().forEach(this::checkWaits);
  }

  private void checkOrder() {
    var outputs = kafka.outputs(SimulatedKafka.OUT);
    for (var output : outputs.subList(checkedOutputs, outputs.size())) {
      assertThat(output.timestamp())
          .as(output.text())
          .isGreaterThanOrEqualTo(floors[output.partition()]);
      floors[output.partition()] = output.timestamp();
    }
    checkedOutputs = outputs.size();
    for (int number = 0; number < PARTITIONS; number++) {
      var offset = kafka.offset(new Partition(SimulatedKafka.TOPIC, number));
      long time = offset.map(one -> TimeMark.in(one.metadata()).orElse(0)).orElse(0L);
      assertThat(time).as("the time of %s", offset).isGreaterThanOrEqualTo(committedTimes[number]);
      committedTimes[number] = time;
      floors[number] = Math.max(floors[number], time);
    }
  }

  /** Raises the output topic's limit for the refused records once a partition reports them. */
  private void checkWaits(SimulatedWorker worker) {
    for (var partition : worker.processingLoop.partitions().all()) {
      var wait = partition.report().waiting();
      if (wait != null && wait.reason() == WaitReason.POISON_RECORD) {
        assertThat(wait.code()).isIn(ProblemCode.DUE_WORK_FAILED, ProblemCode.WORKER_CRASHES);
        if (wait.code() == ProblemCode.DUE_WORK_FAILED) {
          paths.count(Path.DUE_WORK_BLOCKS);
          written.stream().filter(value -> value.startsWith(REFUSED)).forEach(fixed::add);
        }
      }
    }
  }

  @Override
  public StageProcessor<?> next() {
    nextSort = new DisturbedSort(isNonBlocking);
    return nextSort;
  }

  @Override
  public int maxConsecutive() {
    return 1;
  }

  @Override
  public void started(SimulatedWorker worker) {
    worker.isOnTrial = random.nextInt(5) == 0;
    worker.processingLoop.follow(
        () ->
            Optional.of(
                new TimeChain(
                    List.of(SimulatedKafka.TOPIC),
                    List.of(),
                    List.of(),
                    0,
                    drains,
                    OptionalLong.empty())));
    nextSort.beforeRecords = _ -> takeTime(worker);
    nextSort.afterDueWork = _ -> disturbDueCall(worker);
  }

  private void takeTime(SimulatedWorker worker) {
    if (!isNonBlocking) {
      worker.takes(
          Duration.ofMillis(random.nextInt(random.nextInt(10) == 0 ? 2_000 : 10)), () -> {});
    }
  }

  private void disturbDueCall(SimulatedWorker worker) {
    int fault = hasFaults ? random.nextInt(30) : Integer.MAX_VALUE;
    if (fault == 0) {
      paths.count(Path.DUE_CALL_CRASHES);
      throw new SimulatedWorker.ProcessCrash();
    }
    takeTime(worker);
    if (fault == 1) {
      paths.count(Path.DUE_CALL_FAILS);
      throw new IllegalStateException("a call without records fails");
    }
  }
}
