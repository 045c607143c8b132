package io.hamstring.recovery.loop;

import io.hamstring.recovery.partition.Intake;
import io.hamstring.stage.Batch;
import io.hamstring.stage.InputRecord;
import io.hamstring.stage.PartialResult;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.Result;
import io.hamstring.stage.StageProcessor;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * The code that runs in one start of a simulated worker. It wraps the workload's stage with calls
 * to a service that take time and fail, and checks that each lane has one call at a time, in order.
 */
final class SimulatedProgram<S> implements StageProcessor<S> {

  private static final Duration REVOCATION_LIMIT = Duration.ofSeconds(10);

  private final StageSimulation simulation;
  private final StageProcessor<S> stage;
  private final Random random;

  /** The number of the call that runs in each lane. */
  private final Map<Lane, Integer> running = new HashMap<>();

  /** The last offset that the service has got in each lane. */
  private final Map<Lane, Long> done = new HashMap<>();

  private SimulatedWorker worker;
  private boolean hasSeenOutage;

  private record Lane(Partition partition, String name) {}

  SimulatedProgram(StageSimulation simulation, StageProcessor<S> stage) {
    this.simulation = simulation;
    this.stage = stage;
    this.random = simulation.kafka.random();
  }

  void runsIn(SimulatedWorker started) {
    worker = started;
    worker.client.onRevoked = this::revoked;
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
    var lane = enterLane(batch);
    boolean namesRecord = simulation.traits.processesSingleRecords();
    int passed = 0;
    Exception failure = null;
    while (passed < batch.size()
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
    if (!namesRecord) {
      return new PartialResult<>(stage.process(part, state), passed, null);
    }
    var partial = stage.processUntilFailure(part, state);
    return partial.failure() == null
        ? new PartialResult<>(partial.result(), passed, failure)
        : partial;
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
                .filter(state -> state.lanes.outcomeBytes() > 0)
                .isPresent();
    simulation.paths.countIf(fillsGap, PathCounts.CorePath.LEAVING_FILLS_A_GAP);
    worker.takes(duration(), () -> returned(lane));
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
    var plant = simulation.input.plant(record);
    if (plant == SimulatedInput.Plant.CRASHES) {
      throw new SimulatedWorker.ProcessCrash();
    }
    if (simulation.isServiceDownFor(record)) {
      hasSeenOutage = true;
      return new IllegalStateException(
          random.nextBoolean()
              ? new ConnectException("refused")
              : new ProcessorUnavailableException("down", null));
    }
    if (plant == SimulatedInput.Plant.THROWS) {
      return new IllegalArgumentException("poison: " + record.id());
    }
    if (simulation.failsOnce(record)) {
      return random.nextBoolean()
          ? new SocketTimeoutException()
          : new IllegalStateException("random failure");
    }
    done.put(lane, record.offset());
    return null;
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
