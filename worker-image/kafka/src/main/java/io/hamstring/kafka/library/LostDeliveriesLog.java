package io.hamstring.kafka.library;

import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerReport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the remedy when a database falls behind Kafka. In a pipeline, the operator reports the
 * remedy instead.
 */
final class LostDeliveriesLog implements Consumer<WorkerReport> {

  private static final Logger LOG = LoggerFactory.getLogger("io.hamstring.worker.recovery");

  private boolean isLogged;

  @Override
  public void accept(WorkerReport report) {
    var lost =
        report.diagnostics().problems().stream()
            .filter(problem -> problem.kind() == WorkerProblem.Kind.DELIVERIES_LOST)
            .findFirst();
    if (lost.isPresent() && !isLogged) {
      LOG.error(
          "{}. If this is the right database, and its failover or restore is complete, restart all instances once with hamstring.continue-from-database={}, or without the Spring Boot starter with continueFromDatabaseAtStart()",
          lost.get().detail(),
          report.stage());
    }
    isLogged = lost.isPresent();
  }
}
