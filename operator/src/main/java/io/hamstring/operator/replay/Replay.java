package io.hamstring.operator.replay;

import io.hamstring.contract.records.DeadLetterRange;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.spec.ReplicaPolicy;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.ReportedText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * The progress or the result of a request. It is stored in the status before the operator acts on
 * it.
 *
 * @param since when the phase began
 * @param withoutBody dead letters that could not be processed again
 */
public record Replay(
    String stage,
    String id,
    ReplayRequest.Action action,
    Phase phase,
    Instant since,
    String message,
    List<Move> moves,
    List<String> withoutBody) {

  public Replay {
    moves = List.copyOf(moves);
    withoutBody = List.copyOf(withoutBody);
  }

  /** The steps of a request, in their order. */
  public enum Phase {
    DRY_RUN("DryRun"),
    /** Nothing has happened, because the request could not be checked yet. */
    PENDING("Pending"),
    STOPPING("Stopping"),
    /** The workers are stopped, and the offsets are final. */
    COMMITTING("Committing"),
    /** The workers process dead letters. */
    RUNNING("Running"),
    COMPLETED("Completed"),
    FAILED("Failed");

    private final String id;

    Phase(String id) {
      this.id = id;
    }

    public String id() {
      return id;
    }

    /** Whether the stage has no workers. */
    public boolean stopsStage() {
      return this == STOPPING || this == COMMITTING;
    }

    /** Whether the request has done nothing so far. */
    boolean isBeforeStart() {
      return this == DRY_RUN || this == PENDING;
    }

    boolean isFinal() {
      return this == COMPLETED || this == FAILED;
    }
  }

  /** How a request changes the stage's offset in one partition. */
  public record Move(Partition partition, String topicId, long from, long to) {}

  static Replay of(ReplayRequest request, Instant now) {
    return new Replay(
        request.stage(),
        request.id(),
        request.action(),
        Phase.PENDING,
        now.truncatedTo(ChronoUnit.SECONDS),
        "",
        List.of(),
        List.of());
  }

  boolean isOf(ReplayRequest request) {
    return stage.equals(request.stage()) && id.equals(request.id());
  }

  /** The number of offsets that it concerns. */
  public long records() {
    return action == ReplayRequest.Action.SKIP
        ? moves.size()
        : moves.stream().mapToLong(move -> Math.abs(move.to() - move.from())).sum();
  }

  Replay in(Phase next, String text, Instant now) {
    var began = next == phase ? since : now.truncatedTo(ChronoUnit.SECONDS);
    return new Replay(
        stage, id, action, next, began, ReportedText.shortened(text), moves, withoutBody);
  }

  Replay with(List<Move> otherMoves) {
    return new Replay(stage, id, action, phase, since, message, otherMoves, withoutBody);
  }

  Replay withDeadLettersWithoutBody(List<String> positions) {
    return new Replay(stage, id, action, phase, since, message, moves, positions);
  }

  /** What the operator has to do with the stage's Deployment. */
  PipelineStage applyTo(PipelineStage desired) {
    if (!desired.name().equals(stage) || desired.isDraining()) {
      return desired;
    }
    if (phase == Phase.RUNNING) {
      return desired.replaying(new DeadLetterRange(moves.stream().map(Move::to).toList()));
    }
    return phase.stopsStage() ? desired.with(new ReplicaPolicy.Fixed(0)) : desired;
  }
}
