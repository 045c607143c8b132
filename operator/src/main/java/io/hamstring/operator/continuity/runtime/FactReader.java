package io.hamstring.operator.continuity.runtime;

import io.hamstring.operator.continuity.Answer;
import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.kafka.VerifiedReader;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.telemetry.KafkaFacts;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Reads the facts for the edits of one pipeline in the background, so that an unresponsive Kafka
 * cluster blocks no reconciliation. Thread-safe.
 */
public final class FactReader {

  /** The minimum interval between two reads of the same facts. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** Older facts are discarded, for example after reconciliation was paused. */
  private static final Duration MAX_AGE = Duration.ofMinutes(2);

  /** Limits the reads that run concurrently with the same Kafka address and credentials. */
  private static final int MAX_CLIENTS = 8;

  private final BiConsumer<Object, Runnable> queues;
  private final Runnable requestReconcile;
  private final Clock clock;
  private Reading current;

  /** The reads of one query. Edits that leave the query unchanged require no new read. */
  private static final class Reading {
    private final KafkaCluster cluster;
    private final KafkaFacts.Query query;
    private final Instant askedAt;
    private Answer answer = new Answer.Pending();
    private Instant answeredAt = Instant.EPOCH;
    private boolean isRunning;

    Reading(KafkaCluster cluster, KafkaFacts.Query query, Instant askedAt) {
      this.cluster = cluster;
      this.query = query;
      this.askedAt = askedAt;
    }
  }

  private static final class ReadFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final boolean isNotAuthorized;

    ReadFailure(VerifiedReader.Cause cause, String message) {
      super(message);
      isNotAuthorized = cause == VerifiedReader.Cause.NOT_AUTHORIZED;
    }
  }

  /**
   * Creates the reader of one pipeline.
   *
   * @param queues runs a task in the background, after the earlier tasks with an equal key
   */
  public FactReader(BiConsumer<Object, Runnable> queues, Runnable requestReconcile, Clock clock) {
    this.queues = queues;
    this.requestReconcile = requestReconcile;
    this.clock = clock;
  }

  /** Returns the latest answer, and starts another read if one is due. */
  public synchronized Answer ask(Pipeline pipeline, KafkaFacts.Query query) {
    var now = clock.instant();
    var cluster = KafkaCluster.of(pipeline);
    if (current == null || !current.cluster.equals(cluster) || !current.query.equals(query)) {
      current = new Reading(cluster, query, now);
    }
    var reading = current;
    if (reading.answer instanceof Answer.Known && now.isAfter(reading.answeredAt.plus(MAX_AGE))) {
      reading.answer = new Answer.Pending();
    }
    if (!reading.isRunning && !now.isBefore(reading.answeredAt.plus(PAUSE))) {
      reading.isRunning = true;
      var queue = List.of(cluster, Math.floorMod(pipeline.name().hashCode(), MAX_CLIENTS));
      queues.accept(queue, () -> read(reading));
    }
    return reading.answer;
  }

  /** How long ago the current query was first asked. Valid after {@link #ask}. */
  public synchronized Duration waited() {
    return Duration.between(current.askedAt, clock.instant());
  }

  /** Discards the last answer, which must not be reused once its spec has been applied. */
  public synchronized void forget() {
    current = null;
  }

  private void read(Reading reading) {
    Answer found = new Answer.Failed("cannot read from Kafka (see the operator's log)", false);
    try (var kafka =
        new VerifiedReader(reading.cluster, "hamstring-operator-check", ReadFailure::new)) {
      found = new Answer.Known(kafka.facts(reading.query, clock.instant()));
    } catch (ReadFailure failed) {
      found = new Answer.Failed(failed.getMessage(), failed.isNotAuthorized);
    } finally {
      if (store(reading, found)) {
        requestReconcile.run();
      }
    }
  }

  /** Returns whether the next reconciliation can have a different result. */
  private synchronized boolean store(Reading reading, Answer found) {
    reading.isRunning = false;
    reading.answeredAt = clock.instant();
    // An outage does not withdraw a refusal.
    if (found.equals(reading.answer)
        || found instanceof Answer.Failed && reading.answer instanceof Answer.Known) {
      return false;
    }
    reading.answer = found;
    return reading == current;
  }
}
