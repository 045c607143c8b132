package io.hamstring.operator.stage.runtime;

import io.hamstring.contract.report.TimeReport.Awaited;
import io.hamstring.contract.report.TimeReport.PartitionTime;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.SortedChains;
import io.hamstring.operator.stage.runtime.Drain.FormerTopic;
import io.hamstring.operator.telemetry.ObservationWindow;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.StageObservation;
import io.hamstring.operator.telemetry.WorkerObservation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the latest polls show about the stages that read former topics. */
record DrainingReaders(PipelineSnapshot snapshot, Pipeline applied) {

  /** The topic's end offsets; empty if a record waits or the lag is unknown. */
  Optional<Map<Partition, Long>> endsIfEmpty(FormerTopic former) {
    var latest = latestOf(former).orElseThrow();
    var found = new HashMap<Partition, Long>();
    for (var partition : partitionsOf(former, latest)) {
      var offsets = latest.partitions().get(partition);
      if (latest.lagOf(partition).toOptional().orElse(1) > 0
          || offsets.blockedByTransaction().toOptional().orElse(1) > 0) {
        return Optional.empty();
      }
      found.put(partition, offsets.logEnd().value());
    }
    return found.isEmpty() ? Optional.empty() : Optional.of(Map.copyOf(found));
  }

  /**
   * The end offsets that must stand still; empty while the stage has not written the results of all
   * records. A removed sort with an empty buffer reads no further, so its input does not count.
   */
  Optional<Map<Partition, Long>> endsIfDelivered(FormerTopic former) {
    var sort = sortOf(former);
    if (sort.isPresent() && !hasEmptyBuffer(former)) {
      return Optional.empty();
    }
    return sort.filter(PipelineStage::isDraining).isPresent()
        ? Optional.of(Map.of())
        : endsIfEmpty(former);
  }

  /** Whether the workers of a sort have just reported an empty buffer for each partition. */
  boolean hasEmptyBuffer(FormerTopic former) {
    var isRemoved = sortOf(former).filter(PipelineStage::isDraining).isPresent();
    var latest = latestOf(former);
    var partitions = latest.map(poll -> partitionsOf(former, poll)).orElse(List.of());
    var empty =
        latest.stream()
            .flatMap(poll -> poll.workers().stream())
            .filter(WorkerObservation::hasNewReport)
            .flatMap(worker -> Stream.ofNullable(worker.extensions().time()))
            .flatMap(time -> time.partitions().stream())
            .filter(time -> isRemoved ? time.waitsFor() == Awaited.DRAINED : isIdle(time))
            .map(time -> new Partition(time.topic(), time.partition()))
            .collect(Collectors.toSet());
    return !partitions.isEmpty() && empty.containsAll(partitions);
  }

  /** A partition whose buffer has not been restored reports no buffered records either. */
  private static boolean isIdle(PartitionTime time) {
    return time.bufferedRecords() == 0
        && time.progress() != null
        && (time.waitsFor() == Awaited.CLOCK || time.waitsFor() == Awaited.UPSTREAM);
  }

  private Optional<PipelineStage> sortOf(FormerTopic former) {
    return SortedChains.of(applied).sorts().stream()
        .filter(sort -> sort.name().equals(former.stage()))
        .findFirst();
  }

  private Optional<StageObservation> latestOf(FormerTopic former) {
    return snapshot.windowOf(former.stage()).map(ObservationWindow::latest);
  }

  private static List<Partition> partitionsOf(FormerTopic former, StageObservation poll) {
    return poll.partitions().keySet().stream()
        .filter(partition -> partition.topic().equals(former.topic()))
        .toList();
  }
}
