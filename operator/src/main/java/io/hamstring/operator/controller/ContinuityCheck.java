package io.hamstring.operator.controller;

import io.hamstring.api.v1alpha1.HamstringPipeline;
import io.hamstring.operator.condition.ReconcileBlocker;
import io.hamstring.operator.condition.ReconcileBlocker.Kind;
import io.hamstring.operator.continuity.Continuity;
import io.hamstring.operator.continuity.Edit;
import io.hamstring.operator.continuity.RunningStage;
import io.hamstring.operator.continuity.Verdict;
import io.hamstring.operator.continuity.runtime.FactReader;
import io.hamstring.operator.resources.AppliedSpec;
import io.hamstring.operator.spec.NewGroupEntries;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Applies the {@link Continuity} rules to the specs of one pipeline, and translates the verdict for
 * its status. It never blocks, and is used by one thread at a time.
 */
final class ContinuityCheck {

  /** For this long, a pending check postpones all writes. */
  private static final Duration USUAL_CHECK_TIME = Duration.ofSeconds(15);

  /** Helm and Flux fail a stalled release, whose Kafka cluster may take this long to start. */
  private static final Duration KAFKA_START_TIME = Duration.ofMinutes(10);

  private final FactReader facts;
  private final Supplier<Stream<Pipeline>> runningPipelines;
  private Optional<Long> appliedGeneration = Optional.empty();

  /** What the reconciliation does with the latest spec. */
  sealed interface Decision {}

  /**
   * Apply the spec.
   *
   * @param usedConfirmations to store in the {@link AppliedSpec}
   */
  record Accept(List<String> usedConfirmations, List<String> warnings) implements Decision {}

  /** Write nothing, because the check has just begun. */
  record Pending(String reason) implements Decision {}

  /** Keep the previous spec, and report the blocker. */
  record Wait(ReconcileBlocker blocker) implements Decision {}

  /** Keep the previous spec, and report these problems of the latest one. */
  record Refuse(List<String> problems) implements Decision {}

  ContinuityCheck(FactReader facts, Supplier<Stream<Pipeline>> runningPipelines) {
    this.facts = facts;
    this.runningPipelines = runningPipelines;
  }

  /**
   * Judges the latest spec. A spec that has been applied is never judged again, so no rule stops a
   * running pipeline.
   *
   * @param wanted without the stages that only drain
   */
  Decision judge(
      HamstringPipeline resource,
      Pipeline wanted,
      List<RunningStage> running,
      Optional<AppliedSpec> applied) {
    if (!applied.map(AppliedSpec::generation).equals(appliedGeneration)) {
      appliedGeneration = applied.map(AppliedSpec::generation);
      facts.forget();
    }
    var confirmations =
        NewGroupEntries.of(
            PipelineAnnotations.of(resource.getMetadata().getAnnotations()),
            applied.map(AppliedSpec::usedConfirmations).orElse(List.of()));
    var rules = new Continuity(new Edit(wanted, running, confirmations, runningPipelines));
    if (applied.filter(spec -> spec.isCurrentIn(resource)).isPresent()) {
      return new Accept(confirmations.used(), rules.warningsWithoutEdit());
    }
    return switch (rules.judge(query -> facts.ask(wanted, query))) {
      case Verdict.Accept _ -> new Accept(rules.confirmationsAfterwards().used(), List.of());
      case Verdict.Wait wait -> waiting(wait, facts.waited());
      case Verdict.Refuse(var problems, var isConflict) when isConflict ->
          new Wait(new ReconcileBlocker(Kind.CONFLICT, String.join("; ", problems)));
      case Verdict.Refuse(var problems, _) -> new Refuse(problems);
    };
  }

  private static Decision waiting(Verdict.Wait wait, Duration waited) {
    if (!wait.isNotAuthorized() && waited.compareTo(USUAL_CHECK_TIME) < 0) {
      return new Pending(wait.message());
    }
    var kind =
        waited.compareTo(KAFKA_START_TIME) < 0 ? Kind.AWAITING_KAFKA : Kind.TOPIC_CHECK_FAILED;
    return new Wait(new ReconcileBlocker(kind, wait.message(), wait.isNotAuthorized()));
  }
}
