package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.BlockedTimer;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.report.ReportedProblem;
import io.hamstring.contract.report.TimeReport.PartitionTime;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the workers of a stage in a sorted chain report about the event time of its partitions. */
public record TimeReports(Collection<WorkerObservation> workers) {

  public static TimeReports in(StageObservation stage) {
    return new TimeReports(stage.workers());
  }

  public boolean areReported() {
    return workers.stream().anyMatch(worker -> worker.extensions().time() != null);
  }

  public boolean hasTimers() {
    return byPartition().values().stream().anyMatch(report -> report.timers() != null);
  }

  /** The records that the workers of a sort hold. */
  public long bufferedRecords() {
    return byPartition().values().stream().mapToLong(PartitionTime::bufferedRecords).sum();
  }

  /** The timer that causes a problem; empty unless the problem is a failing timer. */
  public static Optional<BlockedTimer> blockedTimerOf(ReportedProblem problem) {
    return Optional.ofNullable(problem.worker().extensions().time())
        .filter(_ -> problem.is(ProblemCode.TIMER_FAILED))
        .flatMap(
            time ->
                time.blockedTimerIn(problem.partition().topic(), problem.partition().partition()));
  }

  /**
   * A figure that falls whenever a partition writes a buffered record or fires a timer. The number
   * of pending timers would not do, because a timer can set its successor.
   */
  public static long workLeft(PartitionTime report) {
    return report.bufferedRecords() - (report.timers() == null ? 0 : report.timers().fired());
  }

  /** The latest report of each partition, even if its worker has stopped answering. */
  public Map<Partition, PartitionTime> byPartition() {
    return byPartition(_ -> true);
  }

  /**
   * The partitions that are paused because they are ahead of the stage's other partitions. Their
   * lag is deliberate. Only a working worker's current report counts, so that a stale one cannot
   * hide a stall.
   */
  public Set<Partition> paced() {
    return matching(byPartition(TimeReports::isAtWork), PartitionTime::paced);
  }

  /** The partitions that have fired a timer since the last poll, which moves no offset. */
  Set<Partition> firingAfter(TimeReports earlier) {
    var before = earlier.byPartition();
    return matching(
        byPartition(),
        now -> {
          var then = before.get(new Partition(now.topic(), now.partition()));
          return now.timers() != null && then != null && workLeft(now) < workLeft(then);
        });
  }

  /** The partitions whose due records or timers have made no progress since the last poll. */
  Set<Partition> overdueAfter(TimeReports earlier) {
    var before = earlier.byPartition();
    return matching(
        byPartition(),
        now -> {
          var then = before.get(new Partition(now.topic(), now.partition()));
          return now.hasDueWork()
              && (then == null
                  || Objects.equals(now.time(), then.time()) && workLeft(now) >= workLeft(then));
        });
  }

  private static boolean isAtWork(WorkerObservation worker) {
    return worker.hasNewReport() && worker.report().live() && worker.report().recovery() == null;
  }

  private static Set<Partition> matching(
      Map<Partition, PartitionTime> partitions, Predicate<PartitionTime> test) {
    return partitions.keySet().stream()
        .filter(partition -> test.test(partitions.get(partition)))
        .collect(Collectors.toSet());
  }

  /** If a partition has moved, the report of its new worker replaces that of a silent one. */
  private Map<Partition, PartitionTime> byPartition(Predicate<WorkerObservation> counts) {
    return Stream.of(false, true)
        .flatMap(isNew -> workers.stream().filter(worker -> worker.hasNewReport() == isNew))
        .filter(counts)
        .flatMap(worker -> Stream.ofNullable(worker.extensions().time()))
        .flatMap(report -> report.partitions().stream())
        .collect(
            Collectors.toMap(
                one -> new Partition(one.topic(), one.partition()),
                one -> one,
                (_, later) -> later));
  }
}
