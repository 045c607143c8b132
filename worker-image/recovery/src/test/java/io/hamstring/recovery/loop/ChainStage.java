package io.hamstring.recovery.loop;

import io.hamstring.contract.names.Incarnation;
import io.hamstring.contract.report.TimeReport.PartitionTime;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.settings.TimeChain;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The workers of one stage in a {@link ChainSimulation}. */
final class ChainStage {

  final WorkerSettings settings;
  final List<SimulatedWorker> workers = new ArrayList<>();

  /** What the operator tells the workers; null if the entry is missing. */
  TimeChain chain;

  private final SimulatedKafka kafka;
  private final Supplier<StageProcessor<?>> processors;
  private final MemoryBudget memory;

  ChainStage(
      SimulatedKafka kafka,
      WorkerSettings settings,
      Supplier<StageProcessor<?>> processors,
      MemoryBudget memory) {
    this.kafka = kafka;
    this.settings = settings;
    this.processors = processors;
    this.memory = memory;
  }

  String output() {
    return settings.stage().outputs().getFirst().topic();
  }

  /** Starts this number of further pods. */
  void start(int pods) {
    for (int i = 0; i < pods; i++) {
      workers.add(worker(settings.stage().name() + "-" + workers.size(), 1));
    }
  }

  /** Kills a worker, possibly within a request, and starts the next container of its pod. */
  void kill(int index) {
    var dead = workers.get(index);
    dead.paused = true;
    dead.client.stopped(true);
    dead.client.cutOff(true);
    workers.set(index, worker(dead.incarnation.pod(), dead.client.incarnation().restart() + 1));
  }

  private SimulatedWorker worker(String pod, long restart) {
    var incarnation = new Incarnation("ns", "pipe", settings.stage().name(), pod, restart);
    var worker = new SimulatedWorker(kafka, incarnation, settings, processors.get(), memory);
    worker.client.joinGroup(settings.stage().group());
    worker.clockChange = Duration.ofMillis(ChainSimulation.START);
    worker.processingLoop.follow(() -> Optional.ofNullable(chain));
    return worker;
  }

  Stream<WorkerReport> reports() {
    return workers.stream().map(worker -> worker.processingLoop.report());
  }

  Stream<PartitionTime> partitionTimes() {
    return reports()
        .flatMap(report -> Stream.ofNullable(report.extensions().time()))
        .flatMap(time -> time.partitions().stream());
  }
}
