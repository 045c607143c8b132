package io.hamstring.contract.report;

import io.hamstring.contract.report.ProblemCode.Trait;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.contract.report.WorkerReport.WaitReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One current problem of a worker. A report describes problems in four places, which {@link #in}
 * turns into one list. Not public API.
 *
 * @param partition null unless the scope is {@link Scope#PARTITION}
 * @param general the general code; see {@link ProblemCode}
 * @param code the specific code, or else the general one
 * @param detail for people only; can be null
 */
public record ReportedProblem(
    WorkerReport worker,
    Scope scope,
    PartitionReport partition,
    ProblemCode general,
    ProblemCode code,
    Instant since,
    String detail) {

  /** What a problem affects. */
  public enum Scope {
    /** The worker is recovering from a failure. */
    RECOVERY,
    /** One partition is blocked. */
    PARTITION,
    /** The worker is waiting for a lookup table. */
    TABLE,
    /** The whole worker is slowed or stopped, possibly across several recoveries. */
    WORKER
  }

  /** The problems in a report, in the order of their scopes. */
  public static List<ReportedProblem> in(WorkerReport report) {
    var problems = new ArrayList<ReportedProblem>();
    var now = report.recovery();
    if (now != null) {
      problems.add(
          new ReportedProblem(
              report, Scope.RECOVERY, null, now.general(), now.code(), now.since(), now.detail()));
    }
    for (var owned : report.partitions()) {
      var wait = owned.waiting();
      if (wait != null) {
        var general = wait.general();
        problems.add(
            new ReportedProblem(
                report, Scope.PARTITION, owned, general, wait.code(), wait.since(), wait.detail()));
      }
    }
    var lookup = report.extensions().lookup();
    for (var table : lookup == null ? List.<LookupReport.Table>of() : lookup.tables()) {
      var wait = table.waiting();
      if (wait != null && wait.cause() != null) {
        var code = wait.cause();
        problems.add(
            new ReportedProblem(
                report, Scope.TABLE, null, code, code, wait.since(), wait.detail()));
      }
    }
    for (var own : report.diagnostics().problems()) {
      var general = ProblemCode.firstOf(own.kind());
      problems.add(
          new ReportedProblem(
              report, Scope.WORKER, null, general, own.code(), own.since(), own.detail()));
    }
    return problems;
  }

  /** The first problem in a report that has one of these codes. */
  public static Optional<ReportedProblem> find(WorkerReport report, ProblemCode... codes) {
    return in(report).stream().filter(problem -> problem.is(codes)).findFirst();
  }

  /** Whether the specific or the general code is one of these. */
  public boolean is(ProblemCode... codes) {
    return Stream.of(codes).anyMatch(other -> other == code || other == general);
  }

  public boolean has(Trait trait) {
    return code.has(trait) || general.has(trait);
  }

  /** Whether a partition is blocked at a record that the stage cannot process. */
  public boolean blocksAtRecord() {
    return scope == Scope.PARTITION && partition.waitsFor(WaitReason.POISON_RECORD);
  }

  public String pod() {
    return worker.pod();
  }

  /** The detail, or the name of the code if there is none. */
  public String text() {
    return Objects.toString(detail, code.name());
  }
}
