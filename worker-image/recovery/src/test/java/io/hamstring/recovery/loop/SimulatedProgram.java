package io.hamstring.recovery.loop;

import io.hamstring.recovery.partition.Intake;
import io.hamstring.recovery.partition.TestPartitions;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.Partition;
import io.hamstring.stage.RecordRejectedException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The code that runs in one start of a simulated worker. It wraps the workload's stage with calls
 * to a service that take time and fail, and checks that each lane has one call at a time, in order.
 */
final class SimulatedProgram<S> implements StageProcessor<S> {

  private static final Duration REVOCATION_LIMIT = Duration.ofSeconds(10);
  private static final Duration SLOW_RECORD = Duration.ofMillis(150);

  private static final byte[] OVERSIZED = new byte[1 << 20];

  /** Gets each record that reaches the stage. */
  Consumer<InputRecord> beforeCall = record -> {};

  private final StageSimulation simulation;
  private final StageProcessor<S> stage;
  private final Random random;

  /** The number of the call that runs in each lane. */
  private final Map<Lane, Integer> running = new HashMap<>();

  /** The last offset that the service has got in each lane. */
  private final Map<Lane, Long> done = new HashMap<>();

  /** By the ID of a bad record. */
  private final Map<String, Proof> proofs = new HashMap<>();

  /** How many calls have had outputs. */
  private long successes;

  private SimulatedWorker worker;
  private boolean hasSeenOutage;

  /** How often others have succeeded between two attempts, and their count at the latest. */
  private record Proof(int times, long successes, long aborts) {}

  private record Lane(Partition partition, String name) {}

  SimulatedProgram(StageSimulation simulation, StageProcessor<S> stage) {
    this.simulation = simulation;
    this.stage = stage;
    this.random = simulation.kafka.random();
  }

  void runsIn(SimulatedWorker started) {
    worker = started;
    worker.client.onRevoked = this::revoked;
    worker.onInterrupt = this::interrupted;
  }

  private void interrupted(Duration age) {
    if (age.compareTo(SimulatedStage.POLL_INTERVAL.minusSeconds(1)) < 0) {
      throw new SimulationError("a call is interrupted after " + age);
    }
    simulation.paths.count(PathCounts.CorePath.CALL_IS_INTERRUPTED);
  }

  boolean hasSeenOutage() {
    return hasSeenOutage;
  }

  private void revoked(Set<Partition> partitions, Duration took) {
    boolean isRunning =
        running.keySet().stream().anyMatch(lane -> partitions.contains(lane.partition()));
    if (isRunning && took.compareTo(REVOCATION_LIMIT) < 0) {
      throw new SimulationError(
          partitions + " are handed over after " + took + " while a call runs");
    }
    simulation.paths.countIf(isRunning, PathCounts.CorePath.REVOCATION_ENDS_AT_ITS_LIMIT);
  }

  @Override
  public S initialState() {
    return stage.initialState();
  }

  @Override
  public int lookBack() {
    return stage.lookBack();
  }

  @Override
  public boolean isNonBlocking() {
    return simulation.traits.isNonBlocking();
  }

  @Override
  public Optional<Duration> targetBatchTime() {
    return Optional.of(Duration.ofMillis(50)).filter(time -> simulation.traits.growsBatches());
  }

  @Override
  public Result<S> process(Batch batch, S state) {
    throw new SimulationError("the worker calls processUntilStopped");
  }

  @Override
  public PartialResult<S> processUntilStopped(Batch batch, S state, BooleanSupplier shouldStop)
      throws Exception {
    boolean namesRecord = simulation.traits.processesSingleRecords();
    if (namesRecord && batch.size() > 1) {
      sometimesBeginSlowly(shouldStop);
    }
    var lane = enterLane(batch);
    worker.isAt(batch.records().get(0));
    // A request can be full before the batch ends.
    int taken = random.nextInt(10) == 0 ? 1 + random.nextInt(batch.size()) : batch.size();
    int passed = 0;
    Exception failure = null;
    while (passed < taken
        && failure == null
        && !(namesRecord && passed > 0 && shouldStop.getAsBoolean())) {
      failure = callService(lane, batch.records().get(passed));
      passed += failure == null ? 1 : 0;
    }
    simulation.paths.countIf(
        batch.size() > simulation.traits.batchSize(),
        failure == null
            ? PathCounts.CorePath.GROWN_BATCH_SUCCEEDS
            : PathCounts.CorePath.GROWN_BATCH_FAILS);
    if (failure != null && (!namesRecord || passed == 0)) {
      throw failure;
    }
    simulation.paths.countIf(
        failure == null && passed < batch.size(), PathCounts.CorePath.CALL_ENDS_BETWEEN_RECORDS);
    var part = new Batch(batch.partition(), batch.records().subList(0, passed), batch.topicId());
    return noteFailedRecord(batch, process(part, state, failure));
  }

  private PartialResult<S> noteFailedRecord(Batch batch, PartialResult<S> result) {
    if (result.failure() != null) {
      worker.isAt(batch.records().get(result.records()));
    }
    return result;
  }

  /** Lets the workload process the records whose calls have succeeded. */
  private PartialResult<S> process(Batch part, S state, Exception failure) throws Exception {
    int passed = part.size();
    var partial =
        simulation.traits.processesSingleRecords()
            ? stage.processUntilFailure(part, state)
            : new PartialResult<>(stage.process(part, state), passed, null);
    var done = partial.result();
    var outputs = done.outputs().stream().map(this::withPlantedSize).toList();
    if (!outputs.isEmpty() && outputs.stream().noneMatch(output -> output.value() == OVERSIZED)) {
      successes++;
      simulation.remedies.succeeded();
    }
    var result =
        new Result<>(outputs, done.recordsWithoutOutput(), done.rejectedRecords(), done.state());
    return new PartialResult<>(
        result, partial.records(), partial.failure() == null ? failure : partial.failure());
  }

  private OutputRecord withPlantedSize(OutputRecord output) {
    return simulation.input.plant(output.source()) == SimulatedInput.Plant.OUTPUT_ABOVE_REQUEST_SIZE
        ? new OutputRecord(output.topic(), null, OVERSIZED, output.headers(), output.source(), 0)
        : output;
  }

  /** Lets the loop run while the first record takes long. The call must then be asked to stop. */
  private void sometimesBeginSlowly(BooleanSupplier shouldStop) {
    if (isNonBlocking() || random.nextInt(10) != 0 || !worker.canRunLoopInCall()) {
      return;
    }
    simulation.kafka.advanceTime(SLOW_RECORD);
    worker.runLoopOnce();
    if (!shouldStop.getAsBoolean() && !worker.dead) {
      throw new SimulationError("a slow call keeps its thread for further records");
    }
    simulation.paths.count(PathCounts.CorePath.SLOW_CALL_IS_ASKED_TO_STOP);
  }

  private Lane enterLane(Batch batch) {
    var first = batch.records().get(0);
    var name = first.key() == null ? first.id() : first.keyText();
    var lane = new Lane(batch.partition(), simulation.traits.isParallel() ? name : "");
    if (isNonBlocking()) {
      // Lets time pass, so that an iteration sometimes ends between two batches.
      simulation.kafka.advanceTime(Duration.ofMillis(random.nextInt(5)));
      return lane;
    }
    var other = running.put(lane, worker.calls);
    if (other != null && other != worker.calls) {
      throw new SimulationError(first.id() + " starts while another call of its lane runs");
    }
    var partitions = worker.processingLoop.partitions();
    boolean fillsGap =
        partitions.scheduler.intake() == Intake.GAPS
            && partitions
                .find(batch.partition())
                .filter(state -> state.load().outcomeBytes() > 0)
                .isPresent();
    simulation.paths.countIf(fillsGap, PathCounts.CorePath.LEAVING_FILLS_A_GAP);
    worker.takes(
        simulation.hangs(worker, batch) ? SimulatedWorker.UNTIL_INTERRUPTED : duration(),
        () -> returned(lane));
    return lane;
  }

  private void returned(Lane lane) {
    running.remove(lane);
    simulation.paths.countIf(
        worker.client.revoking.contains(lane.partition()),
        PathCounts.CorePath.REVOCATION_WAITS_FOR_A_CALL);
  }

  private Duration duration() {
    int kind = simulation.hasFaults() ? random.nextInt(100) : Integer.MAX_VALUE;
    return Duration.ofMillis(
        kind == 0 ? 12_000 + random.nextInt(8_000) : random.nextInt(kind < 10 ? 1_000 : 10));
  }

  /** Returns what the call throws, or null. */
  private Exception callService(Lane lane, InputRecord record) {
    checkOrder(lane, record);
    beforeCall.accept(record);
    var plant = simulation.input.plant(record);
    if (simulation.remedies.isRejected(record)) {
      return new RecordRejectedException("known to be invalid: " + record.id());
    }
    if (plant == SimulatedInput.Plant.CRASHES) {
      throw new SimulatedWorker.ProcessCrash();
    }
    var refusal = simulation.service.refusal(record);
    if (refusal != null) {
      hasSeenOutage = true;
      return refusal;
    }
    if (plant == SimulatedInput.Plant.THROWS_IN_FINAL_SERIES) {
      simulation.remedies.failedInFinalSeries(record);
      return new IllegalStateException("poison: " + record.id());
    }
    if (plant == SimulatedInput.Plant.THROWS) {
      checkProof(record);
      return new IllegalArgumentException("poison: " + record.id());
    }
    var failure = simulation.service.failure(record);
    if (failure != null) {
      return failure;
    }
    done.put(lane, record.offset());
    return null;
  }

  /** A bad record must not wait for the tolerance if others succeed between its attempts. */
  private void checkProof(InputRecord record) {
    boolean hasFailedAlone =
        worker
            .processingLoop
            .partitions()
            .find(record.partition())
            .filter(partition -> TestPartitions.hasFailedAlone(partition, record))
            .isPresent();
    boolean mayBlock =
        worker.isOnTrial || simulation.limit.isReached(worker, record.partition(), record.offset());
    var known = hasFailedAlone && !mayBlock ? proofs.get(record.id()) : null;
    // An abort drops the outcomes that are not committed, so the next call only repeats an attempt.
    long aborts = worker.processingLoop.report().counters().aborts();
    boolean isProven = known != null && known.successes() < successes && known.aborts() == aborts;
    int times = known == null ? 0 : known.times() + (isProven ? 1 : 0);
    proofs.put(record.id(), new Proof(times, successes, aborts));
    if (times > 2 * SimulatedStage.MAX_ATTEMPTS) {
      throw new SimulationError(record.id() + " is still tried although other records succeed");
    }
  }

  /** A look-back reads before the committed offset, and so may a call whose partition was lost. */
  private void checkOrder(Lane lane, InputRecord record) {
    boolean byKey = simulation.traits.isParallel();
    long previous =
        byKey && record.key() == null ? -1 : simulation.input.previousInLane(record, byKey);
    if (previous >= simulation.kafka.committed(record.partition())
        && done.getOrDefault(lane, -1L) < previous) {
      throw new SimulationError(record.id() + " has overtaken offset " + previous);
    }
  }
}
