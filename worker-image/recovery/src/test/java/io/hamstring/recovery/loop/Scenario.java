package io.hamstring.recovery.loop;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.WorkerReport.RecoveryReport;
import io.hamstring.contract.settings.BatchSettings;
import io.hamstring.contract.settings.BatchSettings.BatchLimits;
import io.hamstring.contract.settings.BatchSettings.GroupCommit;
import io.hamstring.contract.settings.FormatSettings;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.contract.settings.WorkerSettings.OnPoison;
import io.hamstring.contract.settings.WorkerSettings.Output;
import io.hamstring.contract.settings.WorkerSettings.RecordLimits;
import io.hamstring.contract.settings.WorkerSettings.Timeouts;
import io.hamstring.contract.settings.WorkerSettingsBuilder;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.lookup.TableSource;
import io.hamstring.recovery.simulation.RebalanceProtocol;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Runs a few workers on a simulated cluster in which only those failures happen that a test causes.
 * The workers read {@code in} and write {@code out}; after two attempts a record goes to {@code
 * dead}. Batches have ten records; the session timeout is 45 s, the poll interval 2 min, the
 * transaction timeout 30 s and the shutdown timeout 20 s.
 */
final class Scenario {

  static final String IN = "in";
  static final String OUT = "out";
  static final String DEAD = "dead";
  static final Duration POLL_INTERVAL = Duration.ofMinutes(2);
  static final Duration SHUTDOWN = Duration.ofSeconds(20);

  private static final Duration STEP = Duration.ofMillis(10);

  final SimulatedKafka kafka;
  final List<SimulatedWorker> workers = new ArrayList<>();
  private final OffsetReset reset;
  private boolean startsAsStandby;
  private SimulatedWorker caller;

  /** For workers that are started later. */
  MemoryBudget memoryBudget = new MemoryBudget(256 << 20);

  StageProcessor<?> processor;
  RecordLimits recordLimits = RecordLimits.NONE;
  StateDecision onStateMismatch;
  List<Output> outputTopics = List.of();
  FormatSettings formats = FormatSettings.NONE;
  List<TableSource> tables = List.of();
  OnPoison onPoison = new OnPoison(2, DEAD, OnPoison.Then.STOP);
  BatchSettings batch =
      new BatchSettings(
          new BatchLimits(10, Duration.ofMillis(50)), Map.of(), Map.of(), GroupCommit.DEFAULT);

  Scenario(RebalanceProtocol rebalanceProtocol, StageProcessor<?> processor, OffsetReset reset) {
    this.kafka = SimulatedKafka.empty(7, rebalanceProtocol);
    this.processor = processor;
    this.reset = reset;
    kafka.create(OUT, 1, 2_000);
    kafka.create(DEAD, 1, 2_000);
  }

  /** A scenario with the protocol of KIP-848 that reads from the beginning. */
  static Scenario of(StageProcessor<?> processor) {
    return new Scenario(RebalanceProtocol.CONSUMER, processor, OffsetReset.EARLIEST);
  }

  /** A scenario with an input topic of one partition that contains {@code values}. */
  static Scenario of(StageProcessor<?> processor, String... values) {
    var scenario = of(processor);
    scenario.kafka.create(IN, 1, 1_000_000);
    scenario.write(0, values);
    return scenario;
  }

  static Partition partition(int number) {
    return new Partition(IN, number);
  }

  void write(int partition, String... values) {
    kafka.write(partition(partition), List.of(values));
  }

  /** The worker whose thread calls the stage now. */
  SimulatedWorker caller() {
    return caller;
  }

  /** Starts a worker of a stage with standbys. */
  SimulatedWorker startStandby(String pod) {
    startsAsStandby = true;
    try {
      return start(pod);
    } finally {
      startsAsStandby = false;
    }
  }

  /** Starts the first container of a pod. */
  SimulatedWorker start(String pod) {
    return start(pod, 1);
  }

  SimulatedWorker start(String pod, long restart) {
    var worker =
        new SimulatedWorker(
            kafka,
            new Incarnation("ns", "pipe", "stage", pod, restart),
            settings(),
            tables,
            processor,
            memoryBudget);
    workers.add(worker);
    return worker;
  }

  /** Kills a worker, unless it is dead, and starts the next container of its pod. */
  SimulatedWorker killAndRestart(SimulatedWorker worker) {
    worker.paused = true;
    worker.client.stopped(true);
    return start(worker.incarnation.pod(), worker.client.incarnation().restart() + 1);
  }

  /** Writes the numbers from 0 to {@code count - 1}. */
  void writeNumbers(int partition, int count) {
    write(partition, IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new));
  }

  /** Runs until {@code done}, for up to an hour of simulated time. */
  void runUntil(BooleanSupplier done) {
    long end = kafka.now() + Duration.ofHours(1).toNanos();
    while (!done.getAsBoolean()) {
      if (kafka.now() > end) {
        throw new AssertionError(
            "the expected state was not reached within an hour: " + workerReports());
      }
      step();
    }
  }

  /** Runs for some simulated time. */
  void runFor(Duration time) {
    long end = kafka.now() + time.toNanos();
    while (kafka.now() < end) {
      step();
    }
  }

  private void step() {
    kafka.advanceTime(STEP);
    for (var worker : workers) {
      worker.client.heartbeat();
      caller = worker;
      worker.step();
    }
  }

  /** Runs until all records are committed. */
  void runUntilNoLag() {
    runUntil(() -> kafka.lag() == 0);
  }

  /** The values in the output topic. */
  List<String> outputs() {
    return texts(OUT);
  }

  List<String> texts(String topic) {
    return kafka.outputs(topic).stream().map(Scenario::text).toList();
  }

  private static String text(OutputRecord output) {
    return output.value() == null ? null : new String(output.value(), StandardCharsets.UTF_8);
  }

  static List<FailureKind> causes(SimulatedWorker worker) {
    return worker.endedRecoveries.stream().map(RecoveryReport::cause).toList();
  }

  private String workerReports() {
    var states = new StringBuilder();
    workers.forEach(worker -> states.append('\n').append(worker.processingLoop.report()));
    return states.toString();
  }

  private WorkerSettings settings() {
    return new WorkerSettingsBuilder()
        .pipeline("pipe")
        .inputs(List.of(IN))
        .outputs(outputTopics)
        .formats(formats)
        .concurrency(2)
        .onPoison(onPoison)
        .startsAsStandby(startsAsStandby)
        .recordLimits(recordLimits)
        .onStateMismatch(onStateMismatch)
        .bootstrapServers("simulated")
        .offsetReset(reset)
        .timeouts(
            new Timeouts(
                POLL_INTERVAL,
                Duration.ofSeconds(45),
                Duration.ofSeconds(30),
                Duration.ofSeconds(15),
                Duration.ofSeconds(20),
                Duration.ofSeconds(30),
                SHUTDOWN))
        .batch(batch)
        .build();
  }
}
