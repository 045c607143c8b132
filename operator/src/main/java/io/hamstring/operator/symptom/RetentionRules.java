package io.hamstring.operator.symptom;

import io.hamstring.contract.names.MonitoringTopics;
import io.hamstring.operator.telemetry.GroupHistory;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.StageRetention;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Symptoms of offsets and records that Kafka will delete soon, although they are still needed. */
final class RetentionRules {

  private RetentionRules() {}

  static ObservedCondition retentionRisk(StageEvidence evidence) {
    return anyRisk(evidence)
        .orElseGet(() -> evidence.healthyIfReachableAndAllReported(SymptomType.RETENTION_RISK));
  }

  static Optional<ObservedCondition> anyRisk(StageEvidence evidence) {
    return oldInput(evidence).or(() -> oldOutput(evidence)).or(() -> unusedOffsets(evidence));
  }

  /**
   * The alert for offsets that will expire soon because the stage has no workers. It is raised
   * after only half of the retention time, because Kafka may count from the last commit, which can
   * be long before the workers stopped.
   */
  private static Optional<ObservedCondition> unusedOffsets(StageEvidence evidence) {
    var stated = evidence.latest().retention().offsets();
    var retention = stated == null ? GroupHistory.DEFAULT_RETENTION : stated;
    var since = evidence.window().group().unusedSince().orElse(null);
    if (since == null || !evidence.hasLasted(since, retention.dividedBy(2))) {
      return Optional.empty();
    }
    return Optional.of(
        evidence.alert(
            ProblemReason.OFFSETS_EXPIRE_SOON,
            1,
            "stage %s has had no workers since %s, and Kafka deletes unused offsets after"
                + " %s%s. The operator restores them if it is running then, and otherwise you must"
                + " set them before the stage can start; keep the operator running",
            since.truncatedTo(ChronoUnit.SECONDS),
            StageEvidence.text(retention),
            stated == null ? " by default" : ""));
  }

  private static Optional<ObservedCondition> oldInput(StageEvidence evidence) {
    var latest = evidence.latest();
    var retentions = latest.retention().inputs();
    var old = new TreeSet<Partition>();
    latest
        .retention()
        .firstYoungOffsets()
        .forEach(
            (partition, young) -> {
              long lag = latest.lagOf(partition).toOptional().orElse(0);
              if (lag > 0
                  && retentions.containsKey(partition.topic())
                  && latest.partitions().get(partition).lastStable().value() - lag < young) {
                old.add(partition);
              }
            });
    evidence.freshReports().stream()
        .flatMap(report -> report.partitions().stream())
        .filter(
            partition ->
                partition.oldestRecordAt() != null && retentions.containsKey(partition.topic()))
        .filter(
            partition ->
                isNear(
                    Duration.between(partition.oldestRecordAt(), evidence.now()),
                    retentions.get(partition.topic())))
        .forEach(partition -> old.add(Partition.of(partition)));
    return old.stream()
        .findFirst()
        .map(
            first ->
                evidence.alert(
                    ProblemReason.INPUT_EXPIRES_SOON,
                    old.size(),
                    "stage %s: unprocessed records in %s are approaching the retention limit"
                        + " of %s and may be deleted; increase the topic's retention.ms",
                    StageEvidence.listed(old),
                    StageEvidence.text(retentions.get(first.topic()))));
  }

  private static Optional<ObservedCondition> oldOutput(StageEvidence evidence) {
    var age =
        evidence.freshReports().stream()
            .map(report -> report.diagnostics().recordAgeMax())
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    return new TreeMap<>(evidence.latest().retention().outputs())
        .entrySet().stream()
            .filter(topic -> !topic.getKey().equals(evidence.stage().deadLetterTopic()))
            .filter(topic -> MonitoringTopics.tableOf(topic.getKey()).isEmpty())
            .filter(topic -> isNear(age, topic.getValue()))
            .findFirst()
            .map(
                topic ->
                    evidence.alert(
                        ProblemReason.OUTPUT_EXPIRES_SOON,
                        age.toMinutes() + 1,
                        "stage %s processes records that are %s old, and its results keep"
                            + " their timestamps. The topic %s deletes records after %s; increase"
                            + " its retention.ms",
                        StageEvidence.text(age),
                        topic.getKey(),
                        StageEvidence.text(topic.getValue())));
  }

  private static boolean isNear(Duration age, Duration retention) {
    return age.compareTo(StageRetention.warningAge(retention)) > 0;
  }
}
