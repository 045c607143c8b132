package io.hamstring.operator.symptom;

import io.hamstring.contract.report.ProblemCode;
import io.hamstring.operator.telemetry.MaybeUnknownLong;
import io.hamstring.operator.telemetry.ObservationWindow.StageSample;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The symptom of a stage that falls behind while it aborts transactions. Only the time since the
 * stage last kept up counts, so earlier aborts and a fluctuating lag do not raise the symptom.
 */
final class AbortRules {

  /**
   * The minimum number of aborted transactions that raises the symptom. Fewer aborts are normal.
   */
  private static final int MIN_ABORTS = 3;

  /**
   * The longest delay between the arrival of records and their commit at which a stage still counts
   * as keeping up.
   */
  private static final Duration MAX_DELAY = Duration.ofMinutes(1);

  /**
   * How long Kafka must keep refusing transactions before the symptom is raised, because a leader
   * change can cause a few refusals. This equals the delay of the {@code KafkaUnreachable}
   * condition.
   */
  private static final Duration MIN_REFUSAL = Duration.ofSeconds(20);

  private AbortRules() {}

  static ObservedCondition abortsWhileLagGrows(StageEvidence evidence) {
    return refusedTransactions(evidence).orElseGet(() -> growingLag(evidence));
  }

  /**
   * The alert for workers whose transactions Kafka keeps refusing. They commit nothing, so the
   * alert does not wait for the lag to grow.
   */
  private static Optional<ObservedCondition> refusedTransactions(StageEvidence evidence) {
    long refused =
        evidence.freshReports().stream()
            .filter(evidence::isRefusedByKafka)
            // Count PRODUCER_LOST failures too. A worker reports that cause if Kafka refuses a
            // transaction and then also refuses to abort it.
            .flatMap(report -> WriteFailures.of(report, true).stream())
            .filter(failures -> failures.lasted().compareTo(MIN_REFUSAL) >= 0)
            .count();
    return evidence
        .alertOf(
            ProblemCode.TRANSACTION_REFUSED,
            "stage %s: Kafka responds, but keeps refusing the transactions of %s: %s; check the"
                + " broker logs. The workers keep retrying, and do not need a restart")
        .filter(_ -> refused > 0)
        .map(alert -> alert.stoppingStage(refused >= evidence.freshReports().size()));
  }

  private static ObservedCondition growingLag(StageEvidence evidence) {
    var length = evidence.thresholds().alerts().lagGrowthWindow();
    var healthy = evidence.healthyIfAllReported(SymptomType.ABORTS_WHILE_LAG_GROWS);
    if (!evidence.latest().lag().total().isKnown()) {
      long aborts = evidence.countersWithin(length).aborts();
      return aborts < MIN_ABORTS
          ? healthy.keepingEarlier()
          : evidence.unknown(
              "LagUnknown",
              "stage %s aborted %s transactions within %s; it is unknown whether its lag grows",
              aborts,
              StageEvidence.text(length));
    }
    var samples = samplesWithin(evidence, length);
    int last = samples.size() - 1;
    if (keepsUp(samples, last)) {
      return healthy;
    }
    int first = last;
    while (first > 0 && !keepsUp(samples, first)) {
      first--;
    }
    var behind = samples.subList(first, samples.size());
    if (isFallingBehind(evidence, behind, length)) {
      return alert(evidence, samples.get(first), samples.get(last));
    }
    return isRecovering(evidence, length.dividedBy(2)) || isDraining(evidence, length.dividedBy(5))
        ? healthy
        : healthy.keepingEarlier();
  }

  private static List<StageSample> samplesWithin(StageEvidence evidence, Duration time) {
    var start = evidence.window().sampleAt(evidence.now().minus(time)).at();
    var samples = new ArrayList<>(evidence.window().earlierSamples());
    samples.removeIf(
        sample ->
            sample.at().isBefore(start)
                || !sample.at().isBefore(evidence.latest().at())
                || !sample.lag().isKnown());
    samples.add(evidence.latest().toSample(evidence.window().counters()));
    return samples;
  }

  /**
   * Whether the stage has no lag, or has committed everything that had arrived by the previous
   * sample.
   */
  private static boolean keepsUp(List<StageSample> samples, int index) {
    var sample = samples.get(index);
    if (sample.lag().value() == 0 || index == 0) {
      return sample.lag().value() == 0;
    }
    var before = samples.get(index - 1);
    return sample.at().isBefore(before.at().plus(MAX_DELAY))
        && before
            .lastStableOffsetSum()
            .distanceAbove(sample.positionSum())
            .equals(MaybeUnknownLong.of(0));
  }

  /**
   * Whether the stage has been behind for a tenth of the window, still aborts, and has its highest
   * lag since it fell behind.
   */
  private static boolean isFallingBehind(
      StageEvidence evidence, List<StageSample> behind, Duration window) {
    var first = behind.getFirst();
    var last = behind.getLast();
    return abortsBetween(first, last) >= MIN_ABORTS
        && evidence.hasLasted(first.at(), window.dividedBy(10))
        && evidence.countersWithin(window.dividedBy(2)).aborts() > 0
        && last.lag().value() > first.lag().value()
        && behind.stream().allMatch(sample -> sample.lag().value() <= last.lag().value());
  }

  /**
   * Whether the stage has committed within this time, and its aborts have ended or its lag shrinks.
   */
  private static boolean isRecovering(StageEvidence evidence, Duration time) {
    var samples = samplesWithin(evidence, time);
    var first = samples.getFirst();
    var last = samples.getLast();
    var commits =
        evidence
            .window()
            .noCommitSince()
            .filter(since -> evidence.hasLasted(since, time))
            .isEmpty();
    return commits
        && evidence.hasLasted(first.at(), time)
        && (abortsBetween(first, last) == 0 || last.lag().value() < first.lag().value());
  }

  /** Whether the lag has shrunk in this time without an abort, as it does after an outage. */
  private static boolean isDraining(StageEvidence evidence, Duration time) {
    var flow = evidence.window().backlog().flow(time);
    return flow.time().compareTo(time) >= 0
        && flow.hasLagShrunk()
        && evidence.countersWithin(time).aborts() == 0;
  }

  private static long abortsBetween(StageSample first, StageSample last) {
    return last.counters().minus(first.counters()).aborts();
  }

  private static ObservedCondition alert(
      StageEvidence evidence, StageSample first, StageSample last) {
    var recovery = evidence.window().newestRecovery();
    long aborts = abortsBetween(first, last);
    return evidence.alert(
        ProblemReason.LAG_GROWS_WITH_ABORTS,
        last.lag().value() + aborts,
        "stage %s aborted %s transactions within %s while its lag grew from %s to %s%s",
        aborts,
        evidence.timeSince(first.at()),
        first.lag(),
        last.lag(),
        recovery == null
            ? Message.of("; check the worker logs for the causes")
            : Message.of(
                ". The latest cause, reported by %s, is %s; fix that cause",
                recovery.pod(), recovery.text()));
  }
}
