package io.hamstring.operator.autoscaler;

import static java.util.stream.Collectors.toSet;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.StateUsage;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.operator.autoscaler.StateDemand.Measured;
import io.hamstring.operator.autoscaler.StateDemand.Shortage;
import io.hamstring.operator.autoscaler.StateDemand.Uncertain;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.WorkerObservation;
import io.hamstring.operator.telemetry.WorkerStateMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the {@link StateDemand} of a stage from its workers' reports. */
final class StateDemandEstimator {

  private final StageObservation stage;
  private final List<WorkerObservation> reporting;

  StateDemandEstimator(StageObservation stage, Duration maxReportAge, Instant now) {
    this.stage = stage;
    this.reporting =
        stage.workers().stream()
            .filter(worker -> worker.hasFreshReport(now, maxReportAge))
            .toList();
  }

  /**
   * Estimates how many workers the stage's state requires.
   *
   * @param before the previous scaling decision
   * @param steadySince since when the consumer group has had all its workers and an unchanged
   *     assignment; empty if the group has changed recently
   */
  StateDemand estimate(ScalingDecision before, Optional<Instant> steadySince) {
    boolean isStateful =
        stage.reports().findAny().isEmpty()
            ? before.stateWorkers() > 0
                || stage.origins().metadata().values().stream()
                    .anyMatch(offset -> offset.hasStore())
            : stage.workers().stream().anyMatch(worker -> WorkerStateMemory.of(worker).isPresent());
    if (!isStateful) {
      return StateDemand.NONE;
    }
    return blocked(steadySince)
        .or(() -> missingEvidence().map(Uncertain::new))
        .or(() -> nearlyFull(steadySince.isPresent()))
        .orElseGet(() -> measured(before.replicas()));
  }

  private Optional<StateDemand> blocked(Optional<Instant> steadySince) {
    var found = new ArrayList<Shortage>();
    for (var worker : reporting) {
      var owned = worker.report().partitions();
      boolean isRestoring =
          withoutStore(worker)
              .anyMatch(
                  partition ->
                      partition.waiting() == null
                          || waitsFor(partition, ProblemCode.STATE_RESTORE));
      for (var partition : owned) {
        if (waitsFor(partition, ProblemCode.STATE_MEMORY)) {
          // A brief block does not count, because a worker also blocks a partition while it removes
          // expired entries.
          boolean hasLasted =
              steadySince.filter(since -> !partition.waiting().since().isAfter(since)).isPresent();
          var reason =
              "partition %s is blocked because its worker's state memory is full"
                  .formatted(Partition.of(partition));
          found.add(new Shortage(reason, owned.size() > 1, hasLasted && !isRestoring));
        }
      }
    }
    return found.stream()
        .max(Comparator.comparing(Shortage::canBeSpread).thenComparing(Shortage::isSettled))
        .map(StateDemand.class::cast);
  }

  private Optional<StateDemand> nearlyFull(boolean isSettled) {
    return reporting.stream()
        .filter(
            worker ->
                WorkerStateMemory.of(worker)
                    .filter(StateDemandEstimator::canSpreadBelowWarning)
                    .isPresent())
        .findFirst()
        .map(
            worker ->
                "the state memory of %s is at least %s%% full"
                    .formatted(worker.pod(), StateUsage.WARNING_PERCENT))
        .map(reason -> new Shortage(reason, true, isSettled));
  }

  /**
   * Whether spreading the worker's stores over more workers would clear its memory warning. That is
   * the case if the total size is at the warning level, but the largest store alone is below it.
   *
   * <p>Returns false for built-in stages. They limit their own state and never raise the warning,
   * and they would fill the memory of any number of workers.
   */
  private static boolean canSpreadBelowWarning(WorkerStateMemory worker) {
    long largest = storeSizes(worker).max(Comparator.naturalOrder()).orElse(0L);
    return worker.usage().nearlyFull()
        && reaches(worker.usedBytes(), StateUsage.WARNING_PERCENT, worker.limit())
        && !reaches(largest, StateUsage.WARNING_PERCENT, worker.limit());
  }

  private static boolean reaches(long bytes, int percent, long limit) {
    return 100.0 * bytes / limit >= percent;
  }

  private Optional<String> missingEvidence() {
    var answered = reporting.stream().map(WorkerObservation::pod).collect(toSet());
    var owned =
        reporting.stream()
            .flatMap(worker -> worker.report().partitions().stream())
            .map(Partition::of)
            .collect(toSet());
    var silent =
        stage.workers().stream()
            .filter(
                worker ->
                    worker.hasStarted()
                        && !worker.terminating()
                        && !answered.contains(worker.pod()))
            .map(worker -> worker.pod() + " has not reported its state size");
    var unowned =
        stage.partitions().keySet().stream()
            .filter(partition -> !owned.contains(partition))
            .map(partition -> "no worker has reported the state size of " + partition);
    var restoring =
        reporting.stream()
            .flatMap(StateDemandEstimator::withoutStore)
            .map(partition -> "the state of " + Partition.of(partition) + " is not restored yet");
    return silent.findFirst().or(unowned::findFirst).or(restoring::findFirst);
  }

  /** The worker's partitions whose state is not restored yet. */
  private static Stream<PartitionReport> withoutStore(WorkerObservation worker) {
    var restored =
        WorkerStateMemory.of(worker).stream()
            .flatMap(memory -> memory.usage().stores().stream())
            .map(store -> new Partition(store.topic(), store.partition()))
            .collect(toSet());
    return worker.report().partitions().stream()
        .filter(partition -> !restored.contains(Partition.of(partition)));
  }

  private static boolean waitsFor(PartitionReport partition, ProblemCode cause) {
    return partition.waiting() != null && partition.waiting().general() == cause;
  }

  /**
   * Finds the minimum worker count at which each worker's state memory stays below {@link
   * StateUsage#CLEAR_PERCENT}, however the partitions are assigned.
   */
  private StateDemand measured(int current) {
    var owners =
        reporting.stream()
            .filter(worker -> !worker.report().partitions().isEmpty())
            .flatMap(worker -> WorkerStateMemory.of(worker).stream())
            .toList();
    int partitions = stage.partitions().size();
    if (owners.isEmpty() || partitions == 0) {
      return new Uncertain("the state size is unknown");
    }
    if (reporting.stream().map(worker -> worker.report().diagnostics().release()).distinct().count()
        > 1) {
      return new Uncertain(
          "the workers run different releases, which can require different memory for the same state");
    }
    long limit = owners.stream().mapToLong(WorkerStateMemory::limit).min().orElseThrow();
    var sizes =
        owners.stream()
            .flatMap(StateDemandEstimator::storeSizes)
            .sorted(Comparator.reverseOrder())
            .toList();
    long sum = 0;
    for (int fitting = 0; fitting < sizes.size(); fitting++) {
      sum += sizes.get(fitting);
      if (reaches(sum, StateUsage.CLEAR_PERCENT, limit)) {
        int required = fitting == 0 ? current : (partitions + fitting - 1) / fitting;
        return new Measured(
            required,
            "a worker could then be assigned %s MiB of state, at least %s%% of its %s MiB limit"
                .formatted(sum >> 20, StateUsage.CLEAR_PERCENT, limit >> 20));
      }
    }
    return new Measured(1, "the state fits in one worker");
  }

  private static Stream<Long> storeSizes(WorkerStateMemory worker) {
    return worker.usage().stores().stream().map(StateUsage.Store::unexpiredBytes);
  }
}
