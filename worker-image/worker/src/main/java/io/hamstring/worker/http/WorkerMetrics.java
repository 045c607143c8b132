package io.hamstring.worker.http;

import io.hamstring.contract.report.WorkerReport;
import io.hamstring.kafka.metrics.ReportMeters;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Publishes the worker's report as Prometheus metrics, with one new report per scrape. */
final class WorkerMetrics {

  private final PrometheusMeterRegistry registry;
  private final Supplier<WorkerReport> reports;
  private final ReportMeters meters;
  private final ReentrantLock scrapeLock = new ReentrantLock();

  WorkerMetrics(PrometheusMeterRegistry registry, Supplier<WorkerReport> reports) {
    this.registry = registry;
    this.reports = reports;
    this.meters = new ReportMeters(registry, reports.get());
  }

  String scrape() {
    scrapeLock.lock();
    try {
      meters.update(reports.get());
      return registry.scrape();
    } finally {
      scrapeLock.unlock();
    }
  }
}
