package io.hamstring.operator.telemetry;

import io.hamstring.operator.spec.Pipeline.AlertSettings;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * When an observation becomes a symptom.
 *
 * @param partitionStall longer than a session timeout plus a transaction timeout, which also stop a
 *     partition
 * @param maxReportAge maximum age of a worker's report
 * @param recordWindow how long lost, skipped and invalid records count
 */
public record SymptomThresholds(
    AlertSettings alerts,
    Duration partitionStall,
    Duration maxPollInterval,
    Duration maxReportAge,
    Duration recordWindow) {

  /** How long the history of a stage must be for these thresholds. */
  public Duration longestWindow() {
    return Stream.of(alerts.membershipLossWindow(), alerts.lagGrowthWindow(), recordWindow)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }
}
