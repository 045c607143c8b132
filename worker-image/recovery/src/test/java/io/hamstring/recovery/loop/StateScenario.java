package io.hamstring.recovery.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.hamstring.contract.records.StateDecision;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.recovery.client.MemoryBudget;
import io.hamstring.stage.Partition;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.util.List;

/** The steps of tests with one worker of a stage that has a state store. */
abstract class StateScenario {

  static final String CHANGELOG = "group-changelog-in";
  static final Partition FIRST = Scenario.partition(0);

  Scenario scenario;
  SimulatedWorker worker;

  void start(int lookBack) {
    start(new CountingProcessor(lookBack, false));
  }

  void start(StageProcessor<?> processor) {
    scenario = Scenario.of(processor, new String[0]);
    recreateChangelog();
    worker = scenario.start("pod");
  }

  void recreateChangelog() {
    scenario.kafka.delete(CHANGELOG);
    scenario.kafka.create(CHANGELOG, 1, 10_000);
  }

  void addSecondPartition() {
    scenario.kafka.addPartitions(CHANGELOG, 2);
    scenario.kafka.addPartitions(Scenario.IN, 2);
  }

  /** Adds a partition to a stage that has state, and restarts the worker to accept the growth. */
  void addAndAcceptSecondPartition() {
    stop();
    addSecondPartition();
    scenario.onStateMismatch = StateDecision.KEEP;
    restart();
    scenario.runFor(Duration.ofSeconds(5));
    scenario.onStateMismatch = null;
  }

  /** Kills the worker and starts the pod's next one. */
  void restart() {
    scenario.workers.clear();
    worker = scenario.start("pod", worker.client.incarnation().restart() + 1);
  }

  void restartWithHeap(long bytes) {
    scenario.memoryBudget = new MemoryBudget(bytes);
    restart();
  }

  void stop() {
    worker.processingLoop.stop();
    scenario.runUntil(worker.processingLoop::isStopped);
  }

  /** Writes to the first partition, and returns the new outputs. */
  List<String> process(String... values) {
    return processIn(0, List.of(values));
  }

  List<String> processIn(int partition, List<String> values) {
    int before = scenario.outputs().size();
    scenario.write(partition, values.toArray(String[]::new));
    scenario.runUntilNoLag();
    return scenario.outputs().stream().skip(before).toList();
  }

  String awaitWait(int partition, ProblemCode cause) {
    scenario.runFor(Duration.ofSeconds(50));
    var wait = worker.processingLoop.report().partitions().get(partition).waiting();
    assertThat(wait).extracting(PartitionWait::cause).isEqualTo(cause);
    return wait.detail();
  }

  StateReport report() {
    scenario.runFor(Duration.ofSeconds(1));
    return worker.processingLoop.report().diagnostics().state();
  }
}
