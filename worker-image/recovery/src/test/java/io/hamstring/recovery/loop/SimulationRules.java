package io.hamstring.recovery.loop;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionWait;
import io.hamstring.recovery.partition.PartitionPhase;
import io.hamstring.recovery.partition.TestPartitions;
import io.hamstring.recovery.simulation.ResponseTimes.Request;
import io.hamstring.recovery.simulation.SimulatedKafka;
import io.hamstring.stage.OutputRecord;
import io.hamstring.stage.Partition;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks what must always hold in {@link StageSimulation}.
 *
 * <ol>
 *   <li>Each result is visible once, and is that of an undisturbed run. The cluster checks the
 *       first part at each commit.
 *   <li>A lane has one call at a time, in order. {@link SimulatedProgram} checks that at each call.
 *   <li>No good record is given up, and none at all by a version on trial. A dead letter contains
 *       its record. Crashes discard no record, and the tolerance only one of a series.
 *   <li>No series of dead letters exceeds the limit, and each offset has the right count.
 *   <li>When the faults are solved, work continues without help, except for the {@link
 *       SimulatedRemedies remedies} of bad records.
 *   <li>What waits is reported with its true cause, and nothing else is.
 * </ol>
 */
final class SimulationRules {

  private final StageSimulation simulation;
  private final Workload workload;

  private final Set<SimulatedWorker> wereOnTrial = new HashSet<>();

  SimulationRules(StageSimulation simulation, Workload workload) {
    this.simulation = simulation;
    this.workload = workload;
  }

  void checkCommitted(OutputRecord output) {
    var record = output.source();
    var plant = simulation.input.plant(record);
    if (output.topic().equals(SimulatedKafka.DEAD_LETTERS)) {
      require(
          plant != null,
          () -> "the good record " + record.id() + " was given up: " + reasonOf(output));
      require(simulation.limit.allowsDeadLetter(record), () -> record.id() + " exceeds the limit");
      require(
          simulation.remedies.allowsDeadLetter(record, plant),
          () -> record.id() + " was given up without proof: " + reasonOf(output));
      require(
          Arrays.equals(
              output.value(), simulation.input.record(record.partition(), record.offset()).value()),
          () -> "the dead letter of " + record.id() + " lacks its value");
      simulation.paths.count(plant);
    } else {
      var expected = simulation.input.expectedOutput(record);
      require(plant == null, () -> record.id() + " has an output although it " + plant);
      require(
          output.text().equals(expected) || workload.mayDiffer(output),
          () -> record.id() + " gives " + output.text() + " instead of " + expected);
    }
  }

  private static String reasonOf(OutputRecord deadLetter) {
    return deadLetter.headers().stream()
        .filter(header -> header.name().endsWith("message"))
        .map(header -> new String(header.value(), StandardCharsets.UTF_8))
        .collect(Collectors.joining());
  }

  void checkCounts(int partitions) {
    for (int number = 0; number < partitions; number++) {
      var partition = new Partition(SimulatedKafka.TOPIC, number);
      var offset = simulation.kafka.offset(partition).orElse(null);
      simulation.limit.committed(partition, offset);
      require(
          offset == null || simulation.limit.hasRightCount(partition, offset),
          () -> partition + " has committed a wrong count: " + offset);
    }
  }

  void checkWorker(SimulatedWorker worker, SimulatedProgram<?> program) {
    var report = worker.processingLoop.report();
    if (worker.isOnTrial) {
      wereOnTrial.add(worker);
      require(
          report.lastPoisonRecord() == null,
          () -> "a version on trial gave up " + report.lastPoisonRecord());
    }
    boolean reportsOutage =
        report.recovery() != null && report.recovery().cause() == FailureKind.PROCESSOR_UNAVAILABLE;
    require(!reportsOutage || program.hasSeenOutage(), () -> "an outage is reported without one");
    for (var recovery : worker.endedRecoveries) {
      require(
          recovery.cause() != FailureKind.OFFSETS_LOST
              || (simulation.wasInputTruncated() && recovery.detail().endsWith("truncated there")),
          () -> "a wrong loss is reported: " + recovery.detail());
    }
    for (var partition : worker.processingLoop.partitions().all()) {
      var wait = partition.report().waiting();
      boolean isReported =
          wait != null || (TestPartitions.waitsForService(partition) && report.recovery() != null);
      require(
          TestPartitions.phase(partition) != PartitionPhase.WAITING || isReported,
          () -> partition.partition + " waits without a report");
      require(
          wait == null || isTrue(worker, partition.partition, wait),
          () -> partition.partition + " reports " + wait);
    }
  }

  private boolean isTrue(SimulatedWorker worker, Partition partition, PartitionWait wait) {
    if (wait.cause() == ProblemCode.UNDECIDED) {
      return hasFailed(partition, wait) || worker.wasInterruptedAt(partition, wait.offset());
    }
    if (EnumSet.range(ProblemCode.POSSIBLE_OUTAGE, ProblemCode.OVERSIZED_BATCH)
        .contains(wait.general())) {
      return simulation.remedies.isTrue(partition, wait);
    }
    if (wait.code().name().startsWith("TABLE_")) {
      return simulation.table != null && simulation.table.mayCause(wait.cause());
    }
    if (wait.cause() != null) {
      return workload.mayWait(partition, wait.cause());
    }
    return switch (wait.reason()) {
      // Blocking needs no proof, so it also happens in a plain outage.
      case POISON_RECORD ->
          (SimulatedLimit.isCauseOf(wait)
                  ? simulation.limit.isReached(worker, partition, wait.offset())
                  : wereOnTrial.contains(worker))
              && (simulation.input.plant(partition, wait.offset()) != null
                  || hasFailed(partition, wait));
      case DEAD_LETTER_TOPIC, UNSTABLE_OFFSET -> true;
      case LEADER ->
          awaitsCoordinator(wait)
              || (wait.detail() == null ? hasSlowLeaders() : wait.detail().contains("not answered"))
              || (wait.offset() >= 0 && wait.offset() < simulation.kafka.committed(partition));
    };
  }

  private boolean hasSlowLeaders() {
    return !simulation.kafka.responseTimes.of(Request.LEADER_OFFSETS).isZero();
  }

  static boolean awaitsCoordinator(PartitionWait wait) {
    return wait != null && wait.detail() != null && wait.detail().contains("former coordinator");
  }

  private boolean hasFailed(Partition partition, PartitionWait wait) {
    return simulation.service.hasFailed(simulation.input.record(partition, wait.offset()));
  }

  /** Whether all is committed, no memory is used and nothing is reported. */
  boolean isAtRest(SimulatedStage stage) {
    return simulation.kafka.lag() == 0
        && !simulation.kafka.hasOutdatedOffset()
        && workload.isAtRest()
        && stage.usedMemory() == 0
        && stage.workers().stream()
            .map(worker -> worker.processingLoop.report())
            .allMatch(SimulationRules::reportsNothing);
  }

  private static boolean reportsNothing(WorkerReport report) {
    return report.recovery() == null
        && report.diagnostics().problems().isEmpty()
        && report.partitions().stream().allMatch(partition -> partition.waiting() == null);
  }

  private static void require(boolean holds, Supplier<String> violation) {
    if (!holds) {
      throw new SimulationError(violation.get());
    }
  }
}
