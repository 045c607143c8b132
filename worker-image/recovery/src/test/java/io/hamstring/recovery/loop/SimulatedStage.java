package io.hamstring.recovery.loop;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.offsets.OffsetMetadata;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.WorkerRole;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.HeapSize;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.commit.ProcessedBatch;
import io.hamstring.recovery.lookup.TableSource;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;

/** Runs the workers of a stage on a simulated cluster with random failures. */
final class SimulatedStage {

  static final int BATCH_SIZE = 7;

  static final Duration POLL_INTERVAL = Duration.ofMinutes(30);
  static final Duration TOLERANCE = Duration.ofSeconds(3);

  private static final int WORKERS = 3;
  private static final int MAX_NESTED_STEPS = 3;

  // Long timeouts, because simulated time passes irregularly.
  private static final Timeouts LONG_TIMEOUTS =
      new Timeouts(
          POLL_INTERVAL,
          Duration.ofSeconds(45),
          Duration.ofSeconds(30),
          Duration.ofSeconds(15),
          Duration.ofSeconds(20),
          Duration.ofSeconds(30),
          Duration.ofSeconds(30));

  /** The default. */
  static final int MAX_ATTEMPTS = 3;

  /** Up to 20 records of each partition, with the objects that hold them. */
  private static final long LARGEST_POLL = 6 * 20 * 200;

  /**
   * For the results of records that were fetched before the memory was full. Dead letters are the
   * largest ones, and this is room for two series of five.
   */
  private static final long LATE_RESULTS =
      10 * (ProcessedBatch.FAILURE_BYTES + 1_000 + 14 * HeapSize.HEADER_OVERHEAD);

  private final SimulatedKafka kafka;
  private final Setup setup;
  private final Programs programs;
  private final List<SimulatedWorker> workers = new ArrayList<>();
  private final List<Runnable> pendingRepairs = new ArrayList<>();
  private boolean stable;
  private int version;
  private int depth;

  /**
   * The settings of the workers.
   *
   * @param startsAsStandby whether workers wait for a role, which then changes at random
   */
  record Setup(
      MemoryBudget memoryBudget,
      RecordLimits recordLimits,
      boolean startsAsStandby,
      int batchSize) {}

  /** What runs in the workers. */
  interface Programs {

    /** The processor for the next start of a worker. */
    StageProcessor<?> next();

    /** The lookup tables of the processor that {@link #next} has returned last. */
    default List<TableSource> tables() {
      return List.of();
    }

    /** What the workers do about state that does not match; null to wait. */
    default StateDecision onStateMismatch() {
      return null;
    }

    /** Such workers also have the default tolerance, for which few records then wait. */
    default boolean rejectsDataErrors() {
      return false;
    }

    /** The limit of the next worker; 0 for the default. */
    default int maxConsecutive() {
      return 0;
    }

    /** That worker has started. */
    default void started(SimulatedWorker worker) {}
  }

  SimulatedStage(SimulatedKafka kafka, Setup setup, Programs programs) {
    this.kafka = kafka;
    this.setup = setup;
    this.programs = programs;
    for (int i = 0; i < WORKERS; i++) {
      workers.add(worker("pod-" + i, 1));
    }
    kafka.whileWaiting(this::stepOtherWorkers);
  }

  private SimulatedWorker worker(String pod, long restart) {
    var incarnation = new Incarnation("ns", "pipe", "stage", pod, restart);
    var settings = settings();
    var processor = programs.next();
    var worker =
        new SimulatedWorker(
            kafka, incarnation, settings, programs.tables(), processor, setup.memoryBudget());
    if (stable) {
      worker.client.stopFaults();
    }
    worker.version = "v" + version;
    programs.started(worker);
    return worker;
  }

  List<SimulatedWorker> workers() {
    return workers;
  }

  /** Kills and fences all workers, so that offsets can be changed, and starts new ones. */
  void restartAround(Runnable change) {
    for (var worker : workers) {
      worker.paused = true;
      worker.dead = true;
      worker.client.stopped(true);
      var current = worker.client.incarnation();
      for (long restart = 1; restart <= current.restart(); restart++) {
        kafka.fenceProducer(current.withRestart(restart).transactionalId());
        kafka.removeStaticMember(current.withRestart(restart).instanceId());
      }
    }
    change.run();
    replaceStoppedWorkers();
  }

  private WorkerSettings settings() {
    return new WorkerSettingsBuilder()
        .pipeline("pipe")
        .inputs(List.of(SimulatedKafka.TOPIC))
        .concurrency(2)
        .onPoison(
            new OnPoison(
                MAX_ATTEMPTS,
                SimulatedKafka.DEAD_LETTERS,
                OnPoison.Then.STOP,
                new OnPoison.Retry(
                    Duration.ofMillis(10),
                    Duration.ofMillis(200),
                    programs.rejectsDataErrors()
                        ? OnPoison.Retry.DEFAULT.outageTolerance()
                        : TOLERANCE),
                programs.rejectsDataErrors(),
                programs.maxConsecutive()))
        .startsAsStandby(setup.startsAsStandby())
        .recordLimits(setup.recordLimits())
        .onStateMismatch(programs.onStateMismatch())
        .bootstrapServers("simulated")
        .timeouts(LONG_TIMEOUTS)
        .batch(
            new BatchSettings(
                new BatchLimits(setup.batchSize(), Duration.ofMillis(50)),
                Map.of(),
                Map.of(),
                GroupCommit.DEFAULT))
        .build();
  }

  /** Runs one step of a random worker, and sometimes causes a failure. */
  void step() {
    kafka.advanceTime(Duration.ofMillis(kafka.random().nextInt(20)));
    workers.forEach(worker -> worker.client.heartbeat());
    anyWorker().step();
    checkMemory();
    replaceStoppedWorkers();
    if (!stable && kafka.random().nextInt(60) == 0) {
      injectFault();
    }
    if (!stable && setup.startsAsStandby() && kafka.random().nextInt(150) == 0) {
      anyWorker()
          .processingLoop
          .assignRole(kafka.random().nextInt(3) == 0 ? WorkerRole.STANDBY : WorkerRole.ACTIVE);
    }
    if (!pendingRepairs.isEmpty() && kafka.random().nextInt(40) == 0) {
      pendingRepairs.remove(kafka.random().nextInt(pendingRepairs.size())).run();
    }
  }

  /** Workers that start from now on run a new version. */
  void releaseNewVersion() {
    version++;
  }

  /** Gives each record that may have crashed a worker new attempts. */
  void deployNewVersion() {
    releaseNewVersion();
    workers.forEach(worker -> worker.version = "v" + version);
  }

  /**
   * The next owner cannot tell a crash from a kill or a lost membership during an attempt. Faults
   * are so frequent here that they would use all attempts of a good record.
   */
  void spareGoodRecords(int partitions, BiPredicate<Partition, Long> isGood) {
    for (int number = 0; number < partitions; number++) {
      var partition = new Partition(SimulatedKafka.TOPIC, number);
      var metadata = kafka.offset(partition).map(CommittedOffset::metadata).orElse("");
      if (metadata.contains("failed=" + (MAX_ATTEMPTS - 1))) {
        long record = OffsetMetadata.parse(metadata).crashMark().recordOffset();
        if (isGood.test(partition, record)) {
          deployNewVersion();
        }
      }
    }
  }

  /** The budget stops fetches. Records that were fetched before still get their results. */
  private void checkMemory() {
    for (var worker : workers) {
      var partitions = worker.processingLoop.partitions().all();
      long limit = setup.memoryBudget().records() + LARGEST_POLL;
      long allowance =
          partitions.stream().allMatch(each -> each.input.isPaused()) ? LATE_RESULTS : 0;
      long fetched = partitions.stream().mapToLong(one -> one.load().uncommittedBytes()).sum();
      long used = worker.processingLoop.usedMemory();
      if (fetched > limit || used > limit + allowance) {
        throw new AssertionError(
            "%s uses %d bytes, %d of them for records"
                .formatted(worker.incarnation, used, fetched));
      }
    }
  }

  private void stepOtherWorkers() {
    if (depth < MAX_NESTED_STEPS && kafka.random().nextInt(3) == 0) {
      depth++;
      kafka.advanceTime(Duration.ofMillis(kafka.random().nextInt(50)));
      anyWorker().step();
      depth--;
    }
  }

  private SimulatedWorker anyWorker() {
    return workers.get(kafka.random().nextInt(workers.size()));
  }

  private void injectFault() {
    int index = kafka.random().nextInt(workers.size());
    var worker = workers.get(index);
    switch (kafka.random().nextInt(6)) {
      case 0 -> {
        worker.client.cutOff(true);
        pendingRepairs.add(() -> worker.client.cutOff(false));
      }
      case 1 -> {
        worker.paused = true;
        worker.client.stopped(true);
        pendingRepairs.add(
            () -> {
              worker.paused = worker.dead;
              worker.client.stopped(worker.dead);
            });
      }
      case 2 -> kafka.advanceTime(Duration.ofSeconds(kafka.random().nextInt(60)));
      case 3 -> worker.processingLoop.stop();
      case 4 -> kafka.advanceTime(Duration.ofSeconds(5));
      default -> {
        worker.paused = true;
        worker.client.stopped(true);
        workers.set(
            index, worker(worker.incarnation.pod(), worker.client.incarnation().restart() + 1));
      }
    }
  }

  private void replaceStoppedWorkers() {
    for (int i = 0; i < workers.size(); i++) {
      var worker = workers.get(i);
      if (worker.dead || worker.processingLoop.isStopped()) {
        workers.set(i, worker(worker.incarnation.pod(), worker.client.incarnation().restart() + 1));
      }
    }
  }

  /** Ends all failures: connections and processes recover. */
  void stopFaults() {
    stable = true;
    pendingRepairs.forEach(Runnable::run);
    pendingRepairs.clear();
    workers.forEach(
        worker -> {
          worker.client.stopFaults();
          worker.client.stopped(worker.dead);
          worker.paused = worker.dead;
        });
  }

  /** Runs until all records are committed. */
  void runUntilNoLag(int atMostSteps) {
    for (int i = 0; i < atMostSteps && kafka.lag() > 0; i++) {
      step();
    }
  }

  long usedMemory() {
    return workers.stream().mapToLong(worker -> worker.processingLoop.usedMemory()).sum();
  }

  String states() {
    var states = new StringBuilder();
    workers.forEach(
        worker ->
            states
                .append('\n')
                .append(worker.incarnation.instanceId())
                .append(' ')
                .append(worker.processingLoop.recoveryState())
                .append(' ')
                .append(worker.processingLoop.report().partitions()));
    return states.toString();
  }
}
