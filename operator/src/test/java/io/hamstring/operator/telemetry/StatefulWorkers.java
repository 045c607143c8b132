package io.hamstring.operator.telemetry;

import io.hamstring.contract.report.ReportExtensions;
import io.hamstring.contract.report.StateReport;
import io.hamstring.contract.report.StateUsage;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Builds observations of workers with a state limit of 100 MiB, by default in a container of 384
 * MiB.
 */
public final class StatefulWorkers {

  private StatefulWorkers() {}

  /** The usage is null for an older worker. */
  public static WorkerObservation observed(
      StageObservations.Report builder, long second, long totalBytes, StateUsage usage) {
    return observed(builder, second, totalBytes, usage, OptionalLong.of(384 << 20));
  }

  public static WorkerObservation observed(
      StageObservations.Report builder,
      long second,
      long totalBytes,
      StateUsage usage,
      String release) {
    return observed(builder, second, totalBytes, usage, OptionalLong.of(384 << 20), release);
  }

  public static WorkerObservation observed(
      StageObservations.Report builder,
      long second,
      long totalBytes,
      StateUsage usage,
      OptionalLong memoryLimit) {
    return observed(builder, second, totalBytes, usage, memoryLimit, null);
  }

  private static WorkerObservation observed(
      StageObservations.Report builder,
      long second,
      long totalBytes,
      StateUsage usage,
      OptionalLong memoryLimit,
      String release) {
    var state =
        new StateReport(totalBytes, 100 << 20, 1, 0, 0, Duration.ZERO, null, 0, null, List.of());
    var report = builder.diagnostics(ReportParts.state(state).withRelease(release)).report();
    return new WorkerObservation(
        report.pod(),
        "Running",
        true,
        0,
        0,
        report.with(new ReportExtensions(usage, null, null, null, null)),
        StageObservations.T0.plusSeconds(second),
        null,
        false,
        ContainerEnd.NONE,
        memoryLimit);
  }
}
