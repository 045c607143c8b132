package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.telemetry.ObservationWindow.StageCounters;
import io.hamstring.operator.telemetry.ObservationWindow.StageSample;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of one poll of a stage.
 *
 * @param offsetReset where a group without committed offsets starts
 * @param partitions offsets of the known input partitions
 * @param topicProblems problems of input and output topics, by topic
 * @param hasCreatedTopics whether the operator created one of these topics in this poll
 * @param missingPermissions Kafka permissions that the operator needs to poll the stage
 * @param fencing result of the last check for dead workers before this poll
 * @param unavailableFeatures what the operator cannot do, because Kafka lacks or forbids a call
 * @param sharedNames exclusive names of the stage that other pipelines use, too
 */
public record StageObservation(
    Instant at,
    ClusterConnectivity cluster,
    OffsetReset offsetReset,
    SortedMap<Partition, PartitionOffsets> partitions,
    OffsetOrigins origins,
    SortedMap<String, TopicProblem> topicProblems,
    boolean hasCreatedTopics,
    List<String> missingPermissions,
    GroupMembers group,
    List<WorkerObservation> workers,
    StageTransactions transactions,
    FencingStatus fencing,
    StageRetention retention,
    StageChangelogs changelogs,
    List<String> unavailableFeatures,
    List<SharedName> sharedNames) {

  StageObservation with(List<WorkerObservation> newWorkers, FencingStatus newFencing) {
    return new StageObservation(
        at,
        cluster,
        offsetReset,
        partitions,
        origins,
        topicProblems,
        hasCreatedTopics,
        missingPermissions,
        group,
        newWorkers,
        transactions,
        newFencing,
        retention,
        changelogs,
        unavailableFeatures,
        sharedNames);
  }

  Map<String, WorkerObservation> workersByPod() {
    return workers.stream()
        .collect(Collectors.toMap(WorkerObservation::pod, worker -> worker, (a, b) -> a));
  }

  boolean hasStartedWorker() {
    return workers.stream().anyMatch(WorkerObservation::hasStarted);
  }

  /** The last reports of all workers that have ever answered. */
  public Stream<WorkerReport> reports() {
    return workers.stream().map(WorkerObservation::report).filter(Objects::nonNull);
  }

  /** The latest store of each worker that could not be restored within this time. */
  public Stream<StateReport.Loss> stateLossesWithin(Duration time) {
    return reports()
        .flatMap(report -> Stream.ofNullable(report.diagnostics().state()))
        .map(StateReport::lastLoss)
        .filter(loss -> loss != null && loss.at() != null && loss.at().isAfter(at.minus(time)));
  }

  public StageLag lag() {
    long total = 0;
    long withheld = 0;
    var known = 0;
    var unknown = new ArrayList<String>();
    for (var entry : partitions.entrySet()) {
      var lag = lagOf(entry.getKey());
      if (lag.isKnown()) {
        total += lag.value();
        known++;
      } else {
        unknown.add(entry.getKey().toString());
      }
      withheld += entry.getValue().blockedByTransaction().toOptional().orElse(0);
    }
    topicProblems.forEach(
        (topic, problem) -> {
          if (problem.role() == TopicProblem.Role.INPUT
              && partitions.keySet().stream()
                  .noneMatch(partition -> partition.topic().equals(topic))) {
            unknown.add(topic);
          }
        });
    return new StageLag(
        known == 0 ? MaybeUnknownLong.unknown(unknownReason()) : MaybeUnknownLong.of(total),
        withheld,
        unknown);
  }

  public StageSample toSample(StageCounters counters) {
    return new StageSample(
        at,
        lag().total(),
        sum(PartitionOffsets::lastStable),
        sum(partitionOffsets -> partitionOffsets.position(effectiveOffsetReset())),
        group.size(),
        counters,
        workers.stream().noneMatch(one -> one.isRunning() && one.ready() && !one.hasNewReport()));
  }

  private MaybeUnknownLong sum(Function<PartitionOffsets, MaybeUnknownLong> part) {
    var sum = MaybeUnknownLong.of(0);
    for (var partitionOffsets : partitions.values()) {
      var next = part.apply(partitionOffsets);
      sum = next.isKnown() ? sum.map(so -> so + next.value()) : next;
      if (!sum.isKnown()) {
        return sum;
      }
    }
    return partitions.isEmpty() ? MaybeUnknownLong.unknown(unknownReason()) : sum;
  }

  public MaybeUnknownLong lagOf(Partition partition) {
    var partitionOffsets = partitions.get(partition);
    return partitionOffsets == null
        ? MaybeUnknownLong.unknown("the partition has not been polled yet")
        : partitionOffsets.lag(effectiveOffsetReset());
  }

  /**
   * If the group has committed offsets in other partitions, a partition without one is new. Workers
   * read new partitions from the beginning.
   */
  private OffsetReset effectiveOffsetReset() {
    var groupIsKnown =
        partitions.values().stream()
            .anyMatch(offsets -> offsets.committed().toOptional().orElse(-1) >= 0);
    return groupIsKnown ? OffsetReset.EARLIEST : offsetReset;
  }

  private String unknownReason() {
    if (!cluster.isReachable()) {
      return cluster.detail();
    }
    if (!topicProblems.isEmpty()) {
      var first = topicProblems.firstKey();
      return first + ": " + topicProblems.get(first).detail();
    }
    return partitions.keySet().stream()
        .findFirst()
        .map(this::lagOf)
        .map(MaybeUnknownLong::unknownReason)
        .orElse("no partition is known yet");
  }

  /**
   * @param total sum over the partitions with known lag; unknown if there are none
   * @param blockedByTransaction number of offsets behind open transactions
   * @param unknownPartitions partitions, and topics without known partitions, that are not part of
   *     the total
   */
  public record StageLag(
      MaybeUnknownLong total, long blockedByTransaction, List<String> unknownPartitions) {

    /** Whether the total includes every partition. */
    public boolean isComplete() {
      return total.isKnown() && unknownPartitions.isEmpty();
    }
  }
}
