package io.hamstring.operator.replay;

import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.telemetry.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Takes one replay one step further. Each step may be repeated, and the next one begins only when
 * the result is stored. So a request runs once, wherever the operator is interrupted.
 *
 * @param groups connects to the stage's consumer group
 * @param history all replays of the pipeline, the oldest first
 */
record ReplayStep(
    PipelineStage stage,
    StageWorkers workers,
    Supplier<StageGroup> groups,
    List<Replay> history,
    Instant now) {

  /** A pod on a lost node never ends. Its worker is fenced like the others. */
  private static final Duration MAX_STOP_TIME = Duration.ofSeconds(90);

  private static final int MAX_WITHOUT_BODY = 100;

  private static final String HAS_STATE =
      "the stage has state, which belongs to its input partitions, so it cannot process dead letters again; use fromTime or fromOffsets";

  /**
   * The replay after its next step.
   *
   * @param request null if the spec no longer asks for it
   */
  Replay after(Replay replay, ReplayRequest request) {
    try {
      // Some offsets may be committed already.
      if (replay.phase() == Replay.Phase.COMMITTING) {
        return commit(replay);
      }
      if (request == null) {
        return replay.in(
            Replay.Phase.FAILED,
            "the request was withdrawn in the phase " + replay.phase().id(),
            now);
      }
      return switch (replay.phase()) {
        case STOPPING -> resolveOffsets(replay, request);
        case RUNNING -> followDeadLetters(replay);
        default ->
            check(
                Replay.of(request, replay.since()).in(replay.phase(), "", replay.since()), request);
      };
    } catch (ReplayException failed) {
      if (failed.isTemporary()) {
        var phase = replay.phase().isBeforeStart() ? Replay.Phase.PENDING : replay.phase();
        return replay.in(phase, failed.getMessage() + "; the operator tries again", now);
      }
      return request != null && request.isDryRun() && replay.phase().isBeforeStart()
          ? Replay.of(request, now)
              .in(Replay.Phase.DRY_RUN, "would fail: " + failed.getMessage(), now)
          : replay.in(
              Replay.Phase.FAILED,
              failed.getMessage() + "; correct this, and give the request a new id",
              now);
    }
  }

  /** A request that cannot run stops no worker. */
  private Replay check(Replay replay, ReplayRequest request) {
    if (request.action() == ReplayRequest.Action.DEAD_LETTERS && workers.hasState()) {
      throw ReplayException.permanent(HAS_STATE);
    }
    try (var group = groups.get()) {
      var planner = new OffsetPlanner(stage, group, group.committed());
      if (planner.hasRun(request.id())) {
        return replay.in(
            Replay.Phase.COMPLETED,
            "the offsets in Kafka show that the request has run before",
            now);
      }
      var planned = replay.with(planner.plan(request, workers::isBlockedAt, history));
      return request.isDryRun()
          ? planned.in(Replay.Phase.DRY_RUN, "would " + effectOf(planned), now)
          : planned.in(Replay.Phase.STOPPING, "the stage's workers stop", now);
    }
  }

  private Replay resolveOffsets(Replay replay, ReplayRequest request) {
    if (!workers.isScaledToZero()
        || workers.hasPods() && now.isBefore(replay.since().plus(MAX_STOP_TIME))) {
      return replay;
    }
    try (var group = groups.get()) {
      group.fenceWorkers();
      // The workers that reported a blocked partition are gone, but the check has seen it.
      Predicate<ReplayRequest.Position> wasBlocked =
          position ->
              replay.moves().stream()
                  .anyMatch(
                      move ->
                          move.partition()
                                  .equals(new Partition(position.topic(), position.partition()))
                              && move.to() == position.offset() + 1);
      return replay
          .with(
              new OffsetPlanner(stage, group, group.committed()).plan(request, wasBlocked, history))
          .in(Replay.Phase.COMMITTING, "the operator commits the offsets", now);
    }
  }

  private Replay commit(Replay replay) {
    try (var group = groups.get()) {
      var offsets = new OffsetPlanner(stage, group, group.committed()).offsetsToCommit(replay);
      if (!offsets.isEmpty()) {
        group.fenceWorkers();
        group.commit(offsets);
      }
    }
    return replay.action() == ReplayRequest.Action.DEAD_LETTERS && replay.records() > 0
        ? replay.in(
            Replay.Phase.RUNNING,
            "the workers "
                + effectOf(replay)
                + "; they need a worker image of this release, and the permission to read that topic",
            now)
        : replay.in(
            Replay.Phase.COMPLETED,
            "the offsets are committed, so that the workers " + effectOf(replay),
            now);
  }

  private Replay followDeadLetters(Replay replay) {
    if (workers.hasState()) {
      throw ReplayException.permanent(HAS_STATE);
    }
    var withoutBody =
        Stream.concat(replay.withoutBody().stream(), workers.deadLettersWithoutBody())
            .distinct()
            .limit(MAX_WITHOUT_BODY)
            .toList();
    var current = replay.withDeadLettersWithoutBody(withoutBody);
    if (!replay.moves().stream()
        .allMatch(
            move ->
                move.from() == move.to() || workers.hasCommitted(move.partition(), move.to()))) {
      return current;
    }
    return current.in(
        Replay.Phase.COMPLETED,
        "the dead letters are processed; those that failed again are new dead letters"
            + (withoutBody.isEmpty()
                ? ""
                : "; withoutBody lists those that were left out, and their headers name the records in the input"),
        now);
  }

  private static String effectOf(Replay replay) {
    long passed =
        replay.moves().stream().mapToLong(move -> Math.max(0, move.to() - move.from())).sum();
    return switch (replay.action()) {
      case SKIP -> "skip " + replay.records() + (replay.records() == 1 ? " record" : " records");
      case DEAD_LETTERS ->
          "process up to " + replay.records() + " records of the dead-letter topic";
      default ->
          "process up to "
              + (replay.records() - passed)
              + " records again"
              + (passed == 0 ? "" : ", and never process up to " + passed + " others");
    };
  }
}
