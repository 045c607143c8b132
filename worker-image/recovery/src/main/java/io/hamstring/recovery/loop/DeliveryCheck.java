package io.hamstring.recovery.loop;

import io.hamstring.contract.report.DeliveryReport;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.stage.DeliveryGap;
import io.hamstring.stage.InputPosition;
import io.hamstring.stage.OffsetStoringProcessor;
import io.hamstring.stage.Partition;
import io.hamstring.stage.ProcessorUnavailableException;
import io.hamstring.stage.StageProcessor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Regularly asks a stage that stores its own offsets whether the other system has lost deliveries.
 * Without it, a loss would stay unnoticed while no records arrive. Used by the loop thread only.
 */
final class DeliveryCheck {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** Null for other stages. */
  private final OffsetStoringProcessor processor;

  private final LoopContext context;
  private final AssignedPartitions partitions;
  private boolean isRunning;
  private long nextAt;
  private WorkerProblem problem;
  private DeliveryReport report;

  DeliveryCheck(StageProcessor<?> processor, LoopContext context, AssignedPartitions partitions) {
    this.processor = processor instanceof OffsetStoringProcessor storing ? storing : null;
    this.context = context;
    this.partitions = partitions;
    this.nextAt = context.nanos();
  }

  void startIfDue(long now) {
    if (processor == null || isRunning || now - nextAt < 0) {
      return;
    }
    var positions =
        partitions.all().stream()
            .filter(state -> !state.isNew())
            .map(state -> state.commits.inputPosition())
            .toList();
    if (!positions.isEmpty()) {
      isRunning = true;
      // Such a stage has no changelog, so the thread for restores is free.
      var at = context.now();
      context.submitRestore(() -> check(positions, at));
    }
  }

  /** Runs on another thread. A failure keeps the last answer, and the next batch reports it. */
  private void check(List<InputPosition> positions, Instant at) {
    try {
      var lost = processor.findLostDeliveries(positions);
      var gaps = lost.isEmpty() ? List.<DeliveryGap>of() : processor.findGaps(positions);
      var checked = reportOf(positions, gaps, at);
      context.post(() -> answered(lost.orElse(null), checked));
    } catch (ProcessorUnavailableException | RuntimeException unanswered) {
      context.post(this::ended);
    }
  }

  private static DeliveryReport reportOf(
      List<InputPosition> positions, List<DeliveryGap> gaps, Instant at) {
    var resumeOffsets = new HashMap<Partition, OptionalLong>();
    gaps.forEach(gap -> resumeOffsets.put(gap.partition(), gap.resumeOffset()));
    var checked = new ArrayList<DeliveryReport.Checked>();
    for (var position : positions) {
      var partition = position.partition();
      var offset = resumeOffsets.getOrDefault(partition, OptionalLong.empty());
      checked.add(
          new DeliveryReport.Checked(
              partition.topic(),
              partition.number(),
              resumeOffsets.containsKey(partition),
              offset.isPresent() ? offset.getAsLong() : null));
    }
    return new DeliveryReport(at, checked);
  }

  private void answered(String lost, DeliveryReport checked) {
    report = checked;
    var since = problem == null ? context.now() : problem.since();
    problem =
        lost == null ? null : new WorkerProblem(WorkerProblem.Kind.DELIVERIES_LOST, lost, since);
    ended();
  }

  private void ended() {
    isRunning = false;
    nextAt = context.nanos() + INTERVAL.toNanos();
  }

  Optional<WorkerProblem> problem() {
    return partitions.all().isEmpty() ? Optional.empty() : Optional.ofNullable(problem);
  }

  /** Null before the first answer. */
  DeliveryReport report() {
    return report;
  }
}
