package io.hamstring.spring;

import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import io.hamstring.contract.report.WorkerReport.PartitionReport;
import io.hamstring.kafka.ExactlyOnceProcessor;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/**
 * Provides an Actuator health entry per processor, based on the latest report and without
 * contacting a broker.
 */
final class ProcessorHealth implements CompositeHealthContributor {

  /**
   * The status of a processor that is blocked or not running. Actuator ignores a custom status in
   * the aggregate health, which is intended because a restart would not unblock the processor.
   */
  static final Status WAITING = new Status("WAITING");

  private final ProcessorLifecycle lifecycle;

  ProcessorHealth(ProcessorLifecycle lifecycle) {
    this.lifecycle = lifecycle;
  }

  @Override
  public HealthContributor getContributor(String name) {
    var processor = lifecycle.byName().get(name);
    return processor == null ? null : indicator(processor);
  }

  @Override
  public Stream<Entry> stream() {
    return lifecycle.byName().entrySet().stream()
        .map(named -> new Entry(named.getKey(), indicator(named.getValue())));
  }

  private HealthIndicator indicator(ExactlyOnceProcessor processor) {
    return () -> health(processor);
  }

  private Health health(ExactlyOnceProcessor processor) {
    if (!processor.isRunning() && processor.failure().isEmpty()) {
      return Health.status(WAITING).withDetail("waits", List.of(lifecycle.whyNotRunning())).build();
    }
    return processor
        .failure()
        .map(failure -> Health.down(failure).build())
        .orElseGet(() -> health(processor.report()));
  }

  private static Health health(WorkerReport report) {
    if (!report.live()) {
      return Health.down().withDetail("error", "the processing loop does not respond").build();
    }
    var waits = waits(report);
    var health = waits.isEmpty() ? Health.up() : Health.status(WAITING).withDetail("waits", waits);
    if (report.diagnostics().problems().stream()
        .anyMatch(problem -> problem.kind() == WorkerProblem.Kind.DELIVERIES_LOST)) {
      health.withDetail(
          "remedy",
          "if this is the right database, and its failover or restore is complete, restart all instances once with hamstring.continue-from-database="
              + report.stage());
    }
    // A long call is not necessarily a fault, so it does not affect the status.
    report
        .diagnostics()
        .problem(WorkerProblem.Kind.LONG_CALL)
        .ifPresent(call -> health.withDetail("longCall", call.detail()));
    return health
        .withDetail("state", report.state())
        .withDetail("partitions", report.partitions().stream().map(ProcessorHealth::name).toList())
        .build();
  }

  private static List<String> waits(WorkerReport report) {
    var waits = new ArrayList<String>();
    var recovery = report.recovery();
    if (recovery != null) {
      waits.add(describe(recovery.cause(), recovery.detail()));
    }
    for (var problem : report.diagnostics().problems()) {
      if (problem.kind() != WorkerProblem.Kind.LONG_CALL) {
        waits.add(describe(problem.kind(), problem.detail()));
      }
    }
    for (var partition : report.partitions()) {
      var wait = partition.waiting();
      if (wait != null) {
        var place = name(partition) + (wait.offset() < 0 ? "" : " at offset " + wait.offset());
        var cause = wait.cause() == null ? wait.reason() : wait.cause();
        waits.add(place + ": " + describe(cause, wait.detail()));
      }
    }
    if (waits.isEmpty() && !report.ready()) {
      waits.add("the processor is not in its group");
    }
    return waits;
  }

  private static String describe(Enum<?> cause, String detail) {
    return detail == null ? cause.name() : cause.name() + ": " + detail;
  }

  private static String name(PartitionReport partition) {
    return partition.topic() + "-" + partition.partition();
  }
}
