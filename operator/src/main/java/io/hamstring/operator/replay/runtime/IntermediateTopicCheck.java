package io.hamstring.operator.replay.runtime;

import io.hamstring.operator.kafka.KafkaCluster;
import io.hamstring.operator.replay.NewIntermediateTopics;
import io.hamstring.operator.replay.PipelineReplays;
import io.hamstring.operator.replay.ReplayException;
import io.hamstring.operator.spec.Pipeline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Checks the {@link NewIntermediateTopics} of one pipeline in the background, so that an
 * unresponsive Kafka cluster blocks no reconciliation. Thread-safe.
 */
public final class IntermediateTopicCheck {

  /** The minimum interval between two checks of the same topics. */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  /** Limits the checks that run concurrently with the same Kafka address and credentials. */
  private static final int MAX_CLIENTS = 8;

  private static final Answer ACCEPTED = new Answer(null, null);
  private static final Answer PENDING = unchecked("Kafka has not responded yet");

  private final PipelineReplays.Environment environment;
  private final BiConsumer<Object, Runnable> queues;
  private final Runnable requestReconcile;
  private Question question;
  private Answer answer;
  private Instant askedAt;
  private Instant answeredAt;
  private boolean isRunning;

  /** What an answer is valid for. Other edits of the spec require no new check. */
  private record Question(KafkaCluster cluster, List<List<String>> uses, boolean hasHistory) {}

  /**
   * The latest result of the check.
   *
   * @param refusal why the spec must not be applied, or null
   * @param failure why the topics have not been checked yet, or null
   */
  public record Answer(String refusal, String failure) {}

  /**
   * Creates the check of one pipeline.
   *
   * @param queues runs a task in the background, after the earlier tasks with an equal key
   */
  public IntermediateTopicCheck(
      PipelineReplays.Environment environment,
      BiConsumer<Object, Runnable> queues,
      Runnable requestReconcile) {
    this.environment = environment;
    this.queues = queues;
    this.requestReconcile = requestReconcile;
  }

  /** Returns the latest result, and starts another check unless the topics were accepted. */
  public synchronized Answer ask(Pipeline pipeline, NewIntermediateTopics topics) {
    if (topics.uses().isEmpty()) {
      forget();
      return ACCEPTED;
    }
    var asked =
        new Question(
            KafkaCluster.of(pipeline),
            topics.uses().stream().map(NewIntermediateTopics.Use::names).toList(),
            topics.hasHistory());
    if (!asked.equals(question)) {
      question = asked;
      askedAt = environment.now();
      answer = PENDING;
      answeredAt = Instant.EPOCH;
      isRunning = false;
    }
    if (!answer.equals(ACCEPTED)
        && !isRunning
        && !environment.now().isBefore(answeredAt.plus(PAUSE))) {
      isRunning = true;
      var queue = List.of(asked.cluster(), Math.floorMod(pipeline.name().hashCode(), MAX_CLIENTS));
      queues.accept(queue, () -> check(asked, pipeline, topics));
    }
    return answer;
  }

  /** How long the current topics have been in question. Valid after a failed {@link #ask}. */
  public synchronized Duration waited() {
    return Duration.between(askedAt, environment.now());
  }

  private static Answer unchecked(String cause) {
    return new Answer(
        null,
        "the operator must check the new intermediate or monitoring topics for records of other"
            + " pipelines, but "
            + cause);
  }

  /** Discards the last answer, which must not be reused once its spec has been applied. */
  public synchronized void forget() {
    question = null;
  }

  private void check(Question asked, Pipeline pipeline, NewIntermediateTopics topics) {
    var found = unchecked("an unexpected error occurred (see the operator's log)");
    try {
      var refusal = topics.refusal(stage -> environment.groupOf(pipeline, stage));
      found = new Answer(refusal.orElse(null), null);
    } catch (ReplayException failed) {
      found = unchecked("it " + failed.getMessage());
    } finally {
      if (onAnswer(asked, found)) {
        requestReconcile.run();
      }
    }
  }

  /** Returns whether the next reconciliation will have a different result. */
  private synchronized boolean onAnswer(Question asked, Answer found) {
    if (!asked.equals(question)) {
      return false;
    }
    isRunning = false;
    answeredAt = environment.now();
    // An outage does not withdraw a refusal.
    if (found.equals(answer) || found.failure() != null && answer.refusal() != null) {
      return false;
    }
    answer = found;
    return true;
  }
}
