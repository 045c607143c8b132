package io.hamstring.kafka.producer;

import io.hamstring.contract.FailureKind;
import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.contract.report.WorkerProblem.Kind;
import io.hamstring.kafka.common.KafkaErrorClassifier;
import io.hamstring.recovery.client.KafkaCallException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Tracks why writes are slow or failing, across successive producers. Thread-safe. */
public final class WriteProblems {

  /**
   * How long a write failure is reported. It is longer than a failed transaction and its recovery,
   * so that a persistent problem does not flap.
   */
  private static final Duration FAILURE_VALID_FOR = Duration.ofMinutes(2);

  /**
   * How long throttling is reported. The client's own metric window extends this by up to a minute.
   */
  private static final Duration THROTTLING_VALID_FOR = Duration.ofSeconds(45);

  private final Supplier<Optional<String>> missingReplicas;
  private final Map<Kind, Observation> observations = new ConcurrentHashMap<>();

  private record Observation(WorkerProblem problem, long validUntil) {
    boolean isValid() {
      return System.nanoTime() - validUntil < 0;
    }
  }

  public WriteProblems(Supplier<Optional<String>> missingReplicas) {
    this.missingReplicas = missingReplicas;
  }

  public List<WorkerProblem> current() {
    return observations.values().stream()
        .filter(Observation::isValid)
        .map(Observation::problem)
        .toList();
  }

  /** Records the longest recent quota throttle time, which is NaN if nothing was sent. */
  void throttledFor(double millis) {
    if (millis > 0) {
      observe(
          Kind.THROTTLED,
          "the brokers delay writes by up to " + (long) millis + " ms because of a quota",
          THROTTLING_VALID_FOR);
    }
  }

  /**
   * Checks for missing in-sync replicas after a write timed out, because the client reports only
   * that its retries took too long.
   */
  public void timedOut() {
    missingReplicas
        .get()
        .ifPresent(detail -> observe(Kind.TOO_FEW_IN_SYNC_REPLICAS, detail, FAILURE_VALID_FOR));
  }

  /**
   * Reports a failed transaction as a problem if a broker rejected it. Such a rejection would
   * otherwise look like an outage, because both have the same failure kind and recovery.
   */
  public void transactionFailed(KafkaCallException failure) {
    boolean looksLikeOutage =
        failure.kind() == FailureKind.TRANSPORT_LOST
            || failure.kind() == FailureKind.COMMIT_IN_DOUBT;
    if (looksLikeOutage && KafkaErrorClassifier.isRefusal(failure)) {
      observe(Kind.TRANSACTION_REFUSED, failure.getMessage(), FAILURE_VALID_FOR);
    } else {
      observations.remove(Kind.TRANSACTION_REFUSED);
    }
  }

  void transactionCommitted() {
    observations.remove(Kind.TRANSACTION_REFUSED);
  }

  void recordsDelivered() {
    observations.remove(Kind.TOO_FEW_IN_SYNC_REPLICAS);
  }

  private void observe(Kind kind, String detail, Duration validFor) {
    var before = observations.get(kind);
    var since = before != null && before.isValid() ? before.problem().since() : Instant.now();
    observations.put(
        kind,
        new Observation(
            new WorkerProblem(kind, detail, since), System.nanoTime() + validFor.toNanos()));
  }
}
