package io.hamstring.operator.statuspage;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.operator.fencing.FencingTask;
import io.hamstring.operator.statuspage.PipelineView.MovedPartition;
import io.hamstring.operator.statuspage.PipelineView.Takeover;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.PipelineKey;
import io.hamstring.operator.telemetry.StageKey;
import io.hamstring.operator.telemetry.TelemetryStore;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** The latest dead workers of a pipeline, and who took over their partitions. */
public final class TakeoverHistory {

  private static final int MAX = 20;

  private final PipelineKey pipeline;
  private final TelemetryStore telemetryStore;
  private final AtomicReference<List<Takeover>> takeovers = new AtomicReference<>(List.of());

  public TakeoverHistory(PipelineKey pipeline, TelemetryStore telemetryStore) {
    this.pipeline = pipeline;
    this.telemetryStore = telemetryStore;
  }

  /** Called when a dead worker was fenced. The latest poll still has its partitions. */
  public void onFenced(FencingTask task) {
    var dead = task.deadWorker();
    var lost =
        reports(dead.stage())
            .filter(report -> report.pod().equals(dead.pod()))
            .filter(report -> report.restart() == dead.restart())
            .flatMap(report -> report.partitions().stream())
            .filter(partition -> partition.assignedAt() != null)
            .map(
                partition ->
                    new MovedPartition(nameOf(partition), partition.assignedAt(), null, null))
            .toList();
    if (!lost.isEmpty()) {
      var takeover =
          new Takeover(
              dead.stage().stage(),
              dead.pod(),
              dead.cause().description(),
              task.detectedAt(),
              lost);
      takeovers.accumulateAndGet(List.of(takeover), TakeoverHistory::plus);
    }
  }

  private static List<Takeover> plus(List<Takeover> known, List<Takeover> added) {
    // One death can be detected in several ways.
    return known.stream().anyMatch(one -> isSameDeath(one, added.get(0)))
        ? known
        : Stream.concat(known.stream(), added.stream())
            .skip(Math.max(0, known.size() + 1 - MAX))
            .toList();
  }

  private static boolean isSameDeath(Takeover one, Takeover other) {
    return one.pod().equals(other.pod())
        && one.partitions().get(0).heldSince().equals(other.partitions().get(0).heldSince());
  }

  /** Looks for the new owners after a poll. */
  public void onPolled() {
    takeovers.updateAndGet(known -> known.stream().map(this::withSuccessors).toList());
  }

  private Takeover withSuccessors(Takeover takeover) {
    return new Takeover(
        takeover.stage(),
        takeover.pod(),
        takeover.cause(),
        takeover.at(),
        takeover.partitions().stream()
            .map(moved -> moved.successor() == null ? moved(takeover, moved) : moved)
            .toList());
  }

  private MovedPartition moved(Takeover takeover, MovedPartition lost) {
    for (var report : reports(pipeline.stage(takeover.stage())).toList()) {
      for (var partition : report.partitions()) {
        var since = partition.assignedAt();
        if (nameOf(partition).equals(lost.partition())
            && since != null
            && since.isAfter(takeover.at())) {
          return new MovedPartition(lost.partition(), lost.heldSince(), report.pod(), since);
        }
      }
    }
    return lost;
  }

  private Stream<WorkerReport> reports(StageKey stage) {
    return telemetryStore.of(stage).stream().flatMap(window -> window.latest().reports());
  }

  private static String nameOf(PartitionReport partition) {
    return Partition.of(partition).toString();
  }

  /** The oldest first. */
  public List<Takeover> all() {
    return takeovers.get();
  }
}
