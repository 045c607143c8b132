package io.hamstring.recovery.loop;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.names.ChangelogTopics;
import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.client.Position;
import io.hamstring.recovery.lookup.TableSource;
import io.hamstring.recovery.loop.PathCounts.CorePath;
import io.hamstring.recovery.partition.Intake;
import io.hamstring.recovery.partition.PartitionPhase;
import io.hamstring.recovery.partition.TestPartitions;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.recovery.simulation.ResponseTimes.Request;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.Batch;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * Simulates all situations together: a {@link Workload} with slow calls, outages and bad records,
 * on workers that are killed, frozen, stopped, put on trial and rewound, and with logs that go back
 * and brokers that respond slowly. Then the faults end. It checks the {@link SimulationRules} after
 * each step. The run depends only on protocol and seed.
 */
public final class StageSimulation implements SimulatedStage.Programs {

  /** The seed chooses one of these in turn. */
  private static final List<Function<Random, Workload>> WORKLOADS =
      List.of(
          random -> new CopyWorkload(),
          random -> new LookBackWorkload(),
          random -> new CopyWorkload(),
          StoreWorkload::new);

  private static final int PARTITIONS = 4;
  private static final int STEPS_WITH_FAULTS = 4_000;
  private static final int MAX_STEPS_TO_REST = 200_000;

  /** Slow brokers leave fewer records for the faults to hit, so most runs have quick ones. */
  private static final int SEEDS_PER_SLOW_RUN = 5;

  final SimulatedKafka kafka;
  final Traits traits;
  final SimulatedInput input;
  final SimulatedStage stage;
  final SimulatedService service;
  final SimulatedLimit limit;
  final SimulatedRemedies remedies;
  final PathCounts paths = new PathCounts();

  /** Null if the stage has no lookup table. */
  final TableWrites table;

  private final Workload workload;
  private final Random staleness;
  private final Random coordination;
  private final boolean rejectsDataErrors;
  private final SimulationRules rules;
  private final Map<SimulatedWorker, SimulatedProgram<?>> programs = new IdentityHashMap<>();
  private SimulatedProgram<?> nextProgram;
  private boolean hasFaults = true;
  private boolean wasInputTruncated;

  /** Whether a call may still hang; one does after the other faults have ended. */
  private boolean mayHang = true;

  /** The worker whose call hangs, or null. */
  private SimulatedWorker hanging;

  private long hangsSince;

  /**
   * What differs from run to run.
   *
   * @param hasBacklog whether many records come at once to workers with enough memory; otherwise
   *     the records would need several times the memory that the workers have
   */
  record Traits(
      RecordLimits limits,
      boolean isNonBlocking,
      boolean processesSingleRecords,
      boolean hasBacklog,
      boolean hasStandbys) {

    static Traits of(Random random, boolean isParallel) {
      var limits = new RecordLimits(isParallel ? 8 : 0, random.nextInt(4) == 0 ? 50 : 0);
      boolean isNonBlocking = !isParallel && random.nextInt(4) == 0;
      return new Traits(
          limits,
          isNonBlocking,
          random.nextBoolean(),
          random.nextBoolean(),
          random.nextInt(3) == 0);
    }

    boolean isParallel() {
      return limits.isParallel();
    }

    /** Like a sidecar, it processes whole batches on a thread, and lets them grow. */
    boolean growsBatches() {
      return hasBacklog && !isParallel() && !isNonBlocking && !processesSingleRecords;
    }

    /** Only the default size can grow. */
    int batchSize() {
      return growsBatches() ? BatchSettings.DEFAULT_LIMITS.size() : SimulatedStage.BATCH_SIZE;
    }

    /** Bad records and random failures are this many times rarer, so that batches can grow. */
    int rarity() {
      return growsBatches() ? 7 : 1;
    }

    int offsets() {
      return growsBatches() ? 900 : hasBacklog ? 400 : 130;
    }
  }

  private StageSimulation(RebalanceProtocol protocol, long seed, TableWrites table) {
    this.table = table;
    var random = new Random(new SplittableRandom(seed).nextLong() + protocol.ordinal());
    workload = WORKLOADS.get((int) (seed % WORKLOADS.size())).apply(random);
    rejectsDataErrors = seed % 3 == 1;
    staleness = new Random(new SplittableRandom(~seed).nextLong());
    coordination = new Random(new SplittableRandom(-seed).nextLong());
    limit = new SimulatedLimit(this, rejectsDataErrors);
    remedies = new SimulatedRemedies(this, new Random(seed));
    traits = Traits.of(random, workload.isStateless() && seed % WORKLOADS.size() > 0);
    kafka =
        SimulatedKafka.checked(
            random.nextLong(), protocol, PARTITIONS, new SimulatedKafka.Faults(300, 30, 600, 100));
    kafka.create(
        ChangelogTopics.name("group", SimulatedKafka.TOPIC), PARTITIONS, Integer.MAX_VALUE);
    kafka.staleCoordinator.isAsked = () -> coordination.nextInt(3) > 0;
    kafka.staleCoordinator.membersGetResponse = () -> coordination.nextInt(10) > 0;
    if (coordination.nextInt(4) == 0) {
      kafka.staleCoordinator.isolate();
    }
    if (seed % SEEDS_PER_SLOW_RUN == SEEDS_PER_SLOW_RUN - 1) {
      kafka.responseTimes.draw(new Random(new SplittableRandom(seed).split().nextLong()));
    }
    kafka.loseAbortMarkers(8, new Random(seed));
    kafka.maxFetchRecords(traits.growsBatches() ? 400 : traits.hasBacklog() ? 100 : 20);
    input = new SimulatedInput(kafka, workload, PARTITIONS, traits, limit.current() > 0, random);
    if (table != null) {
      input.beforeWrite = table::writeRowFor;
    }
    service = new SimulatedService(this);
    rules = new SimulationRules(this, workload);
    kafka.rejectOutputs(output -> input.isTooLarge(output, remedies::isRemedied));
    kafka.checkOutputs(rules::checkCommitted);
    var memory = new MemoryBudget(traits.hasBacklog() ? 64 << 20 : 50_000);
    stage =
        new SimulatedStage(
            kafka,
            new SimulatedStage.Setup(
                memory, traits.limits(), traits.hasStandbys(), traits.batchSize()),
            this);
  }

  /**
   * Runs the simulation, and returns the paths that have run.
   *
   * @throws Error if a rule is violated
   */
  public static PathCounts run(RebalanceProtocol protocol, long seed) {
    return runWithTable(protocol, seed, null);
  }

  /** Runs the simulation for a stage that reads this lookup table. */
  static PathCounts runWithTable(RebalanceProtocol protocol, long seed, TableWrites table) {
    var simulation = new StageSimulation(protocol, seed, table);
    simulation.runWithFaults();
    simulation.runUntilRest();
    return simulation.paths;
  }

  /** The paths that the first seeds have to run. */
  static Set<Enum<?>> expectedPaths() {
    var expected = new HashSet<Enum<?>>(List.of(CorePath.values()));
    expected.addAll(List.of(SimulatedInput.Plant.values()));
    expected.addAll(SimulatedRemedies.CAUSES);
    expected.add(ProblemCode.UNDECIDED);
    expected.addAll(EnumSet.complementOf(EnumSet.of(PartitionPhase.RELEASED)));
    expected.addAll(
        List.of(
            FailureKind.OFFSETS_LOST,
            FailureKind.COMMIT_REFUSED,
            FailureKind.RECORD_REJECTED,
            FailureKind.NOT_AUTHORIZED,
            FailureKind.MEMBERSHIP_LOST,
            FailureKind.TRANSPORT_LOST,
            FailureKind.COMMIT_IN_DOUBT,
            FailureKind.PRODUCER_LOST));
    WORKLOADS.forEach(workload -> expected.addAll(workload.apply(new Random(0)).paths()));
    return expected;
  }

  private void runWithFaults() {
    for (int step = 0; step < STEPS_WITH_FAULTS; step++) {
      // Half of the input is there at the start.
      input.writeUpTo(traits.offsets() * (STEPS_WITH_FAULTS + step + 1) / (2 * STEPS_WITH_FAULTS));
      disturb();
      workload.disturb(this);
      if (table != null) {
        table.disturb(kafka);
      }
      step();
    }
  }

  private void runUntilRest() {
    hasFaults = false;
    input.writeRest();
    service.mend();
    if (table != null) {
      table.mend();
    }
    kafka.staleLeaders.reconnect();
    kafka.staleLeaders.otherBrokersRespond = true;
    kafka.staleCoordinator.reconnect();
    kafka.deniedTopics.clear();
    stage.stopFaults();
    stage.workers().forEach(worker -> worker.isOnTrial = false);
    workload.mend(this);
    // After repeated crashes, each record takes several commits, so slow commits require more time.
    long maxSteps = MAX_STEPS_TO_REST * (1 + kafka.responseTimes.of(Request.COMMIT).toSeconds());
    for (int step = 0; !rules.isAtRest(stage); step++) {
      if (step == maxSteps) {
        throw new SimulationError(
            "the lag stays at " + kafka.lag() + " without faults; workers: " + stage.states());
      }
      skipWhileACallHangs();
      step();
    }
  }

  private void skipWhileACallHangs() {
    if (hanging == null || hanging.interrupts > 0 || hanging.dead) {
      return;
    }
    if (hanging.processingLoop.hasAbandonedBatch()) {
      throw new SimulationError("a worker stops because of a call that an interrupt would end");
    }
    // A remedy or a higher limit has replaced the worker, and the call has ended with its process.
    if (hanging.processingLoop.isStopped()) {
      return;
    }
    boolean isFarFromItsEnd =
        kafka.now() - hangsSince < SimulatedStage.POLL_INTERVAL.minusSeconds(30).toNanos();
    kafka.advanceTime(Duration.ofMillis(isFarFromItsEnd ? 5_000 : 200));
  }

  /** Whether this call hangs until it is interrupted. */
  boolean hangs(SimulatedWorker worker, Batch batch) {
    if (hasFaults || !mayHang || batch.records().stream().anyMatch(service::hasFailed)) {
      return false;
    }
    mayHang = false;
    hanging = worker;
    hangsSince = kafka.now();
    return true;
  }

  private void disturb() {
    var random = kafka.random();
    service.disturb();
    denyWrites(random);
    if (random.nextInt(200) == 0) {
      var worker = stage.workers().get(random.nextInt(stage.workers().size()));
      worker.isOnTrial = false;
      worker.client.hasNewMetadata = true;
    }
    if (random.nextInt(1_500) == 0) {
      stage.workers().get(random.nextInt(stage.workers().size())).client.stallsNextSend = true;
    }
    var partition = new Partition(SimulatedKafka.TOPIC, random.nextInt(PARTITIONS));
    if (random.nextInt(300) == 0) {
      kafka.electLeader(partition);
    }
    isolateLeaders(partition);
    isolateCoordinator();
    if (workload.isStateless() && !kafka.hasOutdatedOffset()) {
      if (random.nextInt(STEPS_WITH_FAULTS) == 0) {
        stage.restartAround(() -> rewind(partition));
      } else if (limit.current() == 0 && random.nextInt(STEPS_WITH_FAULTS) == 0) {
        stage.restartAround(() -> truncate(partition));
      }
    }
  }

  private void isolateLeaders(Partition partition) {
    var leaders = kafka.staleLeaders;
    if (staleness.nextInt(600) == 0 && !kafka.hasOutdatedOffset()) {
      leaders.isolateInputLeader(partition);
      leaders.isolateChangelogLeader(PlantedMismatch.changelogOf(partition));
    } else if (staleness.nextInt(1_500) == 0) {
      leaders.reconnect();
    } else if (staleness.nextInt(200) == 0) {
      leaders.otherBrokersRespond = staleness.nextInt(4) > 0;
    }
    paths.countIf(leaders.refutedAnswers() > 0, CorePath.STALE_LOG_END_IS_REFUTED);
  }

  private void isolateCoordinator() {
    var coordinator = kafka.staleCoordinator;
    if (coordination.nextInt(1_000) == 0) {
      coordinator.isolate();
    } else if (coordination.nextInt(1_000) == 0) {
      coordinator.reconnect();
    }
    paths.countIf(coordinator.outdatedResponses() > 0, CorePath.STALE_OFFSETS_ARE_REPORTED);
  }

  /** Without the epoch of the committed offset, nothing shows where the log was truncated. */
  private void truncate(Partition partition) {
    if (kafka.committed(partition) > 0
        && kafka.offset(partition).orElseThrow().position().leaderEpoch() >= 0) {
      kafka.staleLeaders.reconnect();
      input.truncate(partition);
      wasInputTruncated = true;
    }
  }

  boolean wasInputTruncated() {
    return wasInputTruncated;
  }

  private void denyWrites(Random random) {
    if (kafka.deniedTopics.isEmpty() && random.nextInt(1_500) == 0) {
      kafka.deniedTopics.add(
          random.nextInt(3) == 0 ? SimulatedKafka.OUT : SimulatedKafka.DEAD_LETTERS);
    } else if (random.nextInt(200) == 0) {
      kafka.deniedTopics.clear();
    }
  }

  void rewind(Partition partition) {
    var committed =
        kafka.offset(partition).filter(offset -> offset.position().offset() > 0).orElse(null);
    if (committed != null) {
      long offset = kafka.random().nextLong(committed.position().offset());
      var metadata =
          ReplayMetadata.rewound(
              committed.metadata(),
              "r" + kafka.now(),
              offset,
              Instant.ofEpochMilli(kafka.now() / 1_000_000));
      kafka.rewind(partition, new CommittedOffset(Position.at(offset), metadata));
      limit.resetAt(partition, offset);
      paths.count(CorePath.REWIND);
    }
  }

  private void step() {
    stage.step();
    rules.checkCounts(PARTITIONS);
    for (var worker : stage.workers()) {
      rules.checkWorker(worker, programs.get(worker));
      countPaths(worker);
    }
    workload.check(this);
  }

  private void countPaths(SimulatedWorker worker) {
    worker.endedRecoveries.forEach(recovery -> paths.count(recovery.cause()));
    worker.endedRecoveries.clear();
    paths.countIf(worker.roles.remove(WorkerRole.STANDBY), CorePath.STANDBY);
    paths.countIf(
        worker.client.repeatedReads > 0,
        traits.hasBacklog()
            ? CorePath.FREED_RECORD_IS_READ_AGAIN
            : CorePath.QUEUE_IS_CUT_FOR_MEMORY);
    worker.client.repeatedReads = 0;
    paths.countIf(worker.client.stalledSends > 0, CorePath.SEND_NEVER_RETURNS);
    var partitions = worker.processingLoop.partitions();
    for (var partition : partitions.all()) {
      boolean isDraining = TestPartitions.phase(partition) == PartitionPhase.DRAINING;
      paths.count(TestPartitions.phase(partition));
      paths.countIf(
          isDraining && partitions.scheduler.intake() == Intake.ALL,
          CorePath.CALL_OUTLIVES_ITS_RECORDS);
      paths.countIf(partition.load().runningCalls() > 1, CorePath.CALLS_OF_A_PARTITION_OVERLAP);
      paths.countIf(TestPartitions.waitsForService(partition), CorePath.SERVICE_IS_AWAITED);
      paths.countIf(
          partition.failures().separatesDeadLetterAt(0), CorePath.DEAD_LETTERS_ARE_REFUSED);
      var wait = partition.report().waiting();
      paths.countIf(SimulationRules.awaitsCoordinator(wait), CorePath.START_AWAITS_ITS_COORDINATOR);
      if (SimulatedLimit.isCauseOf(wait)) {
        paths.count(CorePath.LIMIT_BLOCKS_A_RECORD);
        limit.blocks(worker);
      } else if (wait != null && wait.cause() != null) {
        paths.count(wait.cause());
        if (SimulatedRemedies.CAUSES.contains(wait.cause())) {
          remedies.blocks(worker, partition.partition, wait);
        }
      } else {
        paths.countIf(
            wait != null && wait.reason() == WaitReason.POISON_RECORD,
            CorePath.TRIAL_BLOCKS_A_RECORD);
      }
    }
  }

  boolean hasFaults() {
    return hasFaults;
  }

  @Override
  public StageProcessor<?> next() {
    nextProgram = new SimulatedProgram<>(this, workload.processor());
    return nextProgram;
  }

  @Override
  public List<TableSource> tables() {
    return table == null ? List.of() : List.of(table.sourceFor(nextProgram));
  }

  @Override
  public boolean rejectsDataErrors() {
    return rejectsDataErrors;
  }

  @Override
  public int maxConsecutive() {
    return limit.current();
  }

  @Override
  public StateDecision onStateMismatch() {
    return workload.onStateMismatch();
  }

  @Override
  public void started(SimulatedWorker worker) {
    nextProgram.runsIn(worker);
    if (table != null && table.feeders != null) {
      worker.processingLoop.waitFor(table.feeders::list, table.feeders);
    }
    limit.started(worker);
    workload.started(this, worker);
    programs.put(worker, nextProgram);
    if (hasFaults && kafka.random().nextInt(5) == 0) {
      worker.isOnTrial = true;
      worker.version = "second";
    }
  }
}
