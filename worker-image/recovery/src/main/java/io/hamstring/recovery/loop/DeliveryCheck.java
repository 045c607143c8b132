package io.hamstring.recovery.loop;

import io.hamstring.contract.report.DeliveryReport;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.LogEnd;
import io.hamstring.recovery.context.LoopContext;
import io.hamstring.recovery.partition.AssignedPartitions;
import io.hamstring.recovery.partition.PartitionState;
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
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Periodically asks a stage that stores its own offsets whether its external system has lost
 * delivered records or is ahead of Kafka. Without this check, neither would be noticed while no
 * records arrive. Used by the loop thread only.
 */
final class DeliveryCheck {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** Null unless the stage stores its own offsets. */
  private final OffsetStoringProcessor processor;

  private final LoopContext context;
  private final AssignedPartitions partitions;

  /**
   * The committed offset of each partition when this class last looked, used to detect an offset
   * that has moved back.
   */
  private final Map<PartitionState, Long> offsets = new HashMap<>();

  /**
   * The partitions whose log may have been truncated, each with the log end that could not be
   * verified. They are blocked, because the stage might skip their new records as already
   * delivered.
   */
  private final Map<PartitionState, LogEnd> unverified = new HashMap<>();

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

  void startIfDue(ConsumerClient consumer, long now) {
    if (processor == null || isRunning) {
      return;
    }
    boolean isUrgent = followOffsets();
    if (!isUrgent && now - nextAt < 0) {
      return;
    }
    offsets.keySet().retainAll(Set.copyOf(partitions.all()));
    var positions =
        partitions.all().stream()
            .filter(state -> !state.isNew())
            .map(state -> state.commits.inputPosition())
            .toList();
    if (!positions.isEmpty()) {
      isRunning = true;
      var logEnds =
          new LogEndLookup(consumer, partitions.partitions(), positions, earlierLogEnds());
      var at = context.now();
      // A stage that stores its own offsets has no changelog, so the restore thread is free.
      context.submitRestore(() -> check(positions, logEnds, at));
    }
  }

  /**
   * Updates the known offsets, and returns whether a partition is new or its offset has moved back.
   * The check must then run immediately, before new records hide a log truncation.
   */
  private boolean followOffsets() {
    boolean isUrgent = false;
    for (var state : partitions.all()) {
      if (!state.isNew()) {
        long offset = state.commits.inputPosition().committedOffset();
        var former = offsets.put(state, offset);
        isUrgent |= former == null || offset < former;
      }
    }
    return isUrgent;
  }

  /**
   * Runs the check on the restore thread. On failure, the previous result is kept, and the next
   * batch reports the failure.
   */
  private void check(List<InputPosition> positions, LogEndLookup logEnds, Instant at) {
    try {
      var ahead = processor.findTruncatedLogs(positions, logEnds);
      context.post(() -> blockUnverified(logEnds.unverified()));
      var lost = processor.findLostDeliveries(positions);
      var gaps = lost.isEmpty() ? List.<DeliveryGap>of() : processor.findGaps(positions);
      var checked = reportOf(positions, gaps, at);
      context.post(() -> answered(ahead, lost, checked));
    } catch (ProcessorUnavailableException | RuntimeException unanswered) {
      context.post(this::ended);
    }
  }

  /**
   * Returns the log ends that the previous check could not verify, except those that the consumer
   * has since read past. In those partitions, the stage may have stored an offset above the old log
   * end, which would be mistaken for a truncation.
   */
  private Map<Partition, LogEnd> earlierLogEnds() {
    var ends = new HashMap<Partition, LogEnd>();
    unverified.forEach(
        (state, end) -> {
          if (offsets.containsKey(state) && state.input.position().offset() <= end.offset()) {
            ends.put(state.partition, end);
          }
        });
    return ends;
  }

  private void blockUnverified(Map<Partition, LogEnd> ends) {
    unverified.clear();
    for (var state : partitions.all()) {
      var end = offsets.containsKey(state) ? ends.get(state.partition) : null;
      state.waits.setUnverifiedLogEnd(end, context.now());
      if (end != null) {
        unverified.put(state, end);
      }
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

  private void answered(Optional<String> ahead, Optional<String> lost, DeliveryReport checked) {
    report = checked;
    problem =
        ahead
            .map(detail -> problemOf(WorkerProblem.Kind.DATABASE_AHEAD, detail))
            .or(() -> lost.map(detail -> problemOf(WorkerProblem.Kind.DELIVERIES_LOST, detail)))
            .orElse(null);
    ended();
  }

  private WorkerProblem problemOf(WorkerProblem.Kind kind, String detail) {
    boolean continues = problem != null && problem.kind() == kind;
    return new WorkerProblem(kind, detail, continues ? problem.since() : context.now());
  }

  private void ended() {
    isRunning = false;
    nextAt = context.nanos() + INTERVAL.toNanos();
  }

  Optional<WorkerProblem> problem() {
    return partitions.all().isEmpty() ? Optional.empty() : Optional.ofNullable(problem);
  }

  /** The latest result, or null before the first check completes. */
  DeliveryReport report() {
    return report;
  }
}
