package io.hamstring.operator.replay;

import io.hamstring.api.v1alpha1.ReplaySpec;
import io.hamstring.contract.records.DeadLetterRange;
import io.hamstring.operator.desired.ReplayDemand;
import io.hamstring.operator.message.ReportedText;
import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.telemetry.Partition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The progress or the result of a request in {@code spec.replays}. It is stored in the status
 * before the operator acts on it.
 *
 * @param fingerprint a hash of the request's content; empty if an earlier release has stored the
 *     replay, or the request came with the resource
 * @param since when the phase began
 * @param isIdReused whether the replay completed, and is marked as failed only because the spec now
 *     uses its ID for a different request
 */
public record Replay(
    String stage,
    String id,
    ReplayRequest.Action action,
    String fingerprint,
    Phase phase,
    Instant since,
    String message,
    boolean isIdReused,
    Extent extent) {

  /**
   * The message prefix of a dry run whose request cannot run. The CLI of every release parses it.
   */
  public static final String WOULD_FAIL = "would fail: ";

  /** The steps of a request, in their order. */
  public enum Phase {
    DRY_RUN("DryRun"),
    /** Nothing has happened, because the request could not be checked yet or has to wait. */
    PENDING("Pending"),
    STOPPING("Stopping"),
    /** The workers are stopped, and the final offsets are being committed. */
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

    /** Whether the stage is scaled to zero during this phase. */
    public boolean stopsStage() {
      return this == STOPPING || this == COMMITTING;
    }

    /** Whether the request has done nothing so far. */
    public boolean isBeforeStart() {
      return this == DRY_RUN || this == PENDING;
    }

    public boolean isFinal() {
      return this == COMPLETED || this == FAILED;
    }
  }

  /**
   * How a request changes the stage's offset in one partition.
   *
   * @param timer the ID of the timer to skip, or null
   */
  public record Move(Partition partition, String topicId, long from, long to, String timer) {

    public Move(Partition partition, String topicId, long from, long to) {
      this(partition, topicId, from, to, null);
    }
  }

  /**
   * The partitions and records that a request affects.
   *
   * @param records an upper bound on the number of affected records, computed from offsets
   * @param moves the offset changes; omitted (empty) if the status has no room for them
   * @param withoutBody dead letters that could not be reprocessed because they have no body
   * @param losesState the result of a dry run, or null
   */
  record Extent(long records, List<Move> moves, List<String> withoutBody, Boolean losesState) {

    Extent(long records, List<Move> moves, List<String> withoutBody) {
      this(records, moves, withoutBody, null);
    }

    Extent {
      moves = List.copyOf(moves);
      withoutBody = List.copyOf(withoutBody);
    }
  }

  static Replay of(ReplayRequest request, Instant now) {
    return new Replay(
        request.stage(),
        request.id(),
        request.action(),
        request.fingerprint(),
        Phase.PENDING,
        now.truncatedTo(ChronoUnit.SECONDS),
        "",
        false,
        new Extent(0, List.of(), List.of()));
  }

  /** The result of a request that came with the resource, and may have run for an earlier one. */
  static Replay notRun(ReplaySpec spec, Instant now) {
    var action = ReplayRequest.Action.valueOf(spec.action.name());
    return of(
            new ReplayRequest(spec.stage, spec.id, action, null, List.of(), List.of(), false), now)
        .withFingerprint("")
        .in(
            Phase.FAILED,
            "nothing was done, because the resource was created with this request, which may have"
                + " run before; remove it, or give it a new id to run it now",
            now);
  }

  /** Whether {@code request} has the same stage and ID as this replay. */
  boolean isOf(ReplayRequest request) {
    return stage.equals(request.stage()) && id.equals(request.id());
  }

  /**
   * Whether the request has the same content as this replay. Without a fingerprint, only the action
   * is compared.
   */
  public boolean hasContentOf(ReplayRequest request) {
    return fingerprint.isEmpty()
        ? action == request.action()
        : fingerprint.equals(request.fingerprint());
  }

  public boolean hasCompleted() {
    return phase == Phase.COMPLETED || isIdReused;
  }

  public long records() {
    return extent.records();
  }

  /** Whether a dry run has found that the request can lose state; empty if that is unknown. */
  public Optional<Boolean> losesState() {
    return Optional.ofNullable(extent.losesState());
  }

  Replay losingState(boolean loses) {
    return with(new Extent(records(), moves(), withoutBody(), loses));
  }

  List<Move> moves() {
    return extent.moves();
  }

  List<String> withoutBody() {
    return extent.withoutBody();
  }

  /**
   * Marks a completed replay as failed for as long as the spec reuses its ID for a different
   * request.
   */
  Replay comparedWith(ReplayRequest request, Instant now) {
    if (!hasCompleted()) {
      return this;
    }
    if (!hasContentOf(request)) {
      var text =
          "nothing was done, because another request has run with this id; give the request a new id";
      return in(Phase.FAILED, text, now).identifiedBy(action, fingerprint, true);
    }
    var completed = isIdReused ? in(Phase.COMPLETED, "the request has run before", now) : this;
    return completed.identifiedBy(request.action(), request.fingerprint(), false);
  }

  Replay withFingerprint(String other) {
    return identifiedBy(action, other, isIdReused);
  }

  private Replay identifiedBy(ReplayRequest.Action newAction, String hash, boolean isReused) {
    return new Replay(stage, id, newAction, hash, phase, since, message, isReused, extent);
  }

  Replay in(Phase next, String text, Instant now) {
    var began = next == phase ? since : now.truncatedTo(ChronoUnit.SECONDS);
    var shown = ReportedText.shortened(text);
    return new Replay(stage, id, action, fingerprint, next, began, shown, isIdReused, extent);
  }

  Replay with(List<Move> moves) {
    long records = moves.stream().mapToLong(move -> Math.abs(move.to() - move.from())).sum();
    return with(new Extent(records, moves, withoutBody()));
  }

  /** A skip counts from the requested offsets, because only transaction markers lie before them. */
  Replay with(ReplayRequest request, List<Move> moves) {
    if (action != ReplayRequest.Action.SKIP) {
      return with(moves);
    }
    long records =
        moves.stream().mapToLong(Move::to).sum()
            - request.offsets().stream().mapToLong(ReplayRequest.Position::offset).sum();
    return with(new Extent(records, moves, withoutBody()));
  }

  Replay withMoreRecords(long more) {
    return with(new Extent(records() + more, moves(), withoutBody()));
  }

  private Replay with(Extent other) {
    return new Replay(stage, id, action, fingerprint, phase, since, message, isIdReused, other);
  }

  Replay withDeadLettersWithoutBody(List<String> positions) {
    return with(new Extent(records(), moves(), positions));
  }

  Replay withoutDetails() {
    return with(new Extent(records(), List.of(), List.of(), extent.losesState()));
  }

  /** What the stage's workers have to do. */
  ReplayDemand demand() {
    return new ReplayDemand(
        Optional.of("stopped for the replay " + id + ": " + message)
            .filter(_ -> phase.stopsStage()),
        phase == Phase.RUNNING
            ? Optional.of(new DeadLetterRange(moves().stream().map(Move::to).toList()))
            : Optional.empty());
  }
}
