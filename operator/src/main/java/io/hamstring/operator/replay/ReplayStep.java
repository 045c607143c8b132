package io.hamstring.operator.replay;

import static java.util.stream.Collectors.toMap;

import io.hamstring.contract.report.WorkerProblem;
import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.spec.SortedChains;
import io.hamstring.operator.telemetry.GroupHistory;
import io.hamstring.operator.telemetry.Partition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Advances a replay by one step. Each step is idempotent, and the next one begins only after the
 * result is stored, so a request runs exactly once even if the operator is interrupted.
 *
 * @param unfinishedRollout why the stage's rollout has not ended
 * @param groups connects to the stage's consumer group
 * @param history all replays of the pipeline, the oldest first
 */
record ReplayStep(
    Pipeline pipeline,
    PipelineStage stage,
    StageWorkers workers,
    Optional<String> unfinishedRollout,
    Supplier<StageGroup> groups,
    GroupHistory groupHistory,
    List<Replay> history,
    Instant now) {

  /**
   * How long to wait for the worker pods to terminate. A pod on a lost node never terminates, so
   * after this time the replay continues and fences all workers.
   */
  private static final Duration MAX_STOP_TIME = Duration.ofSeconds(90);

  private static final int MAX_WITHOUT_BODY = 100;

  private static final String HAS_STATE =
      "the stage is stateful, so it cannot reprocess dead letters, and a rewind would clear"
          + " its state; to send the records to their input partitions again, see"
          + " operator/docs/dead-letters.md#republish-dead-letters-for-a-stateful-stage";

  /**
   * Performs the replay's next step, and returns the updated replay.
   *
   * @param request the replay's entry in the spec; null if the entry was removed or changed
   */
  Replay after(Replay replay, ReplayRequest request) {
    try {
      // Finish the commit even if the request was withdrawn, because some offsets may already be
      // committed.
      if (replay.phase() == Replay.Phase.COMMITTING) {
        return commit(replay);
      }
      if (request == null) {
        return replay.in(
            Replay.Phase.FAILED,
            "the request was withdrawn or changed in the phase " + replay.phase().id(),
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
        return replay.in(phase, failed.getMessage() + ". The operator will retry", now);
      }
      return refused(
          replay, request, failed.getMessage(), "; fix the cause and give the request a new id");
    }
  }

  private Replay refused(Replay replay, ReplayRequest request, String reason, String advice) {
    return request != null && request.isDryRun() && replay.phase().isBeforeStart()
        ? Replay.of(request, now).in(Replay.Phase.DRY_RUN, Replay.WOULD_FAIL + reason, now)
        : replay.in(Replay.Phase.FAILED, reason + advice, now);
  }

  /**
   * Validates and plans the request while the workers are still running, so that no worker is
   * stopped for a request that cannot run.
   */
  private Replay check(Replay replay, ReplayRequest request) {
    if (request.action() == ReplayRequest.Action.DEAD_LETTERS && workers.hasState()) {
      return refused(replay, request, HAS_STATE, "");
    }
    if (unfinishedRollout.isPresent() && needsFinishedRollout(request)) {
      return replay.in(
          Replay.Phase.PENDING,
          "the request is waiting until the workers run the spec's version: "
              + unfinishedRollout.get(),
          now);
    }
    try (var group = groups.get()) {
      var committed = group.committed();
      var planner = new OffsetPlanner(stage, group, committed, groupHistory);
      var earlierRun = asRunBefore(replay, planner);
      if (earlierRun.isPresent()) {
        return earlierRun.get();
      }
      requireFittingWaits(request);
      group.requireOnlyOwnMembers();
      var moves =
          request.action() == ReplayRequest.Action.FROM_DATABASE
              ? planner.resume(gapsFor(replay).resumeOffsets(planner.startedPartitions()), history)
              : planner.plan(request, workers.waiting(request.action()), history);
      var missing = new MissingOffsets(committed);
      var planned = missing.counted(replay.with(request, moves), group);
      new RewindRetention(pipeline, stage).require(planned, missing, group, now);
      if (request.isDryRun()) {
        return planned
            .losingState(ReplayEffect.losesState(planned, stage, workers))
            .in(Replay.Phase.DRY_RUN, "would " + effectOf(planned, committed), now);
      }
      if (request.action() == ReplayRequest.Action.FROM_DATABASE && planned.moves().isEmpty()) {
        return planned.in(Replay.Phase.COMPLETED, "the database is not missing any records", now);
      }
      ReplayRetention.requireRoomFor(planned, history);
      return planned.in(Replay.Phase.STOPPING, "the stage's workers stop", now);
    }
  }

  private void requireFittingWaits(ReplayRequest request) {
    var action = request.action();
    if ((action.isAboutState() || action == ReplayRequest.Action.SKIP_TIMER)
        && workers.reports().isEmpty()) {
      throw ReplayException.temporary("no worker has reported which partitions are blocked");
    }
    for (var position : request.offsets()) {
      var partition = WaitingPartitions.partitionOf(position);
      if (action == ReplayRequest.Action.SKIP && workers.isBlockedByTimers(partition)) {
        throw ReplayException.permanent(
            ("%s is blocked by a timer, so skipping a record would lose that record without"
                    + " unblocking the partition. The stage's conditions give the remedy")
                .formatted(partition));
      }
    }
  }

  /**
   * Marks a request that came with the resource as completed if Kafka shows that it has run before.
   * Empty if Kafka must be asked again.
   */
  Optional<Replay> verify(Replay notRun) {
    try (var group = groups.get()) {
      var planner = new OffsetPlanner(stage, group, group.committed(), groupHistory);
      return asRunBefore(notRun, planner).or(() -> Optional.of(notRun));
    } catch (ReplayException failed) {
      return failed.isTemporary() ? Optional.empty() : Optional.of(notRun);
    }
  }

  private Optional<Replay> asRunBefore(Replay replay, OffsetPlanner planner) {
    return RequestHistory.in(planner.committed().values())
        .fingerprintOf(replay.id())
        .map(
            fingerprint ->
                replay
                    .withFingerprint(fingerprint)
                    .in(
                        Replay.Phase.COMPLETED,
                        "the offsets in Kafka show that the request has run before"
                            + remainingDeadLetters(replay, planner),
                        now));
  }

  /**
   * Describes how many dead letters remain for a request that has already run. The request counts
   * as run once its ID is in the offset metadata. That ID is committed before the workers start, so
   * they may not have processed every dead letter.
   */
  private String remainingDeadLetters(Replay replay, OffsetPlanner planner) {
    if (replay.action() != ReplayRequest.Action.DEAD_LETTERS) {
      return "";
    }
    if (!planner.hasStartedIn(stage.settings().stage().onPoison().deadLetterTopic())) {
      return ". Kafka no longer records which dead letters were processed, so a new id would process"
          + " all of them";
    }
    long remaining = replay.with(planner.deadLetters(history)).records();
    return remaining == 0
        ? ", and no dead letter remains"
        : ", but at most %d dead letters remain, because it was interrupted or they are newer; give the request a new id to process them"
            .formatted(remaining);
  }

  /**
   * Returns how far the stage's database is behind Kafka, as reported by the workers. Only checks
   * that they made after the request count. An older check can be outdated, because a database
   * restore may have finished just before the request or after its dry run.
   */
  private DatabaseGaps gapsFor(Replay replay) {
    var askedAt = replay.phase() == Replay.Phase.DRY_RUN ? now : replay.since();
    return DatabaseGaps.since(askedAt, workers.reports());
  }

  /**
   * Whether the request must wait until the stage's rollout has finished. A request that unblocks a
   * partition never waits, because the rollout may be waiting for that partition.
   */
  private boolean needsFinishedRollout(ReplayRequest request) {
    return !request.isDryRun()
        && switch (request.action()) {
          case FROM_BEGINNING, FROM_TIME, DEAD_LETTERS -> true;
          case FROM_OFFSETS ->
              !request.offsets().stream().allMatch(workers.waiting(request.action())::isBlockedAt);
          case SKIP, SKIP_TIMER, KEEP_STATE, DISCARD_STATE, FROM_DATABASE -> false;
        };
  }

  private Replay resolveOffsets(Replay replay, ReplayRequest request) {
    if (!workers.isScaledToZero()
        || workers.hasPods() && now.isBefore(replay.since().plus(MAX_STOP_TIME))) {
      return replay;
    }
    try (var group = groups.get()) {
      group.fenceWorkers();
      var planner = new OffsetPlanner(stage, group, group.stableOffsets(), groupHistory);
      var moves =
          request.action() == ReplayRequest.Action.FROM_DATABASE
              ? planner.resume(
                  replay.moves().stream().collect(toMap(Replay.Move::partition, Replay.Move::to)),
                  history)
              : planner.plan(request, WaitingPartitions.asChecked(replay, request), history);
      return new MissingOffsets(planner.committed())
          .counted(replay.with(request, moves), group)
          .in(Replay.Phase.COMMITTING, "the operator is committing the offsets", now);
    }
  }

  private Replay commit(Replay replay) {
    if (replay.moves().isEmpty()) {
      throw ReplayException.permanent(
          "the status has lost the request's partitions, because the CRD is outdated");
    }
    Map<Partition, StageGroup.Offset> committed;
    try (var group = groups.get()) {
      committed = group.stableOffsets();
      boolean readsSort = SortedChains.of(pipeline).hasSortedInput(stage);
      var offsets = new OffsetCommit(replay, committed, readsSort).offsets(stage, history);
      if (!offsets.isEmpty()) {
        group.fenceWorkers();
        group.commit(offsets);
      }
    }
    return replay.action() == ReplayRequest.Action.DEAD_LETTERS && replay.records() > 0
        ? replay.in(
            Replay.Phase.RUNNING,
            "the workers "
                + effectOf(replay, committed)
                + ". They require a worker image of this release and permission to read that"
                + " topic",
            now)
        : replay.in(
            Replay.Phase.COMPLETED,
            "the offsets are committed, so that the workers " + effectOf(replay, committed),
            now);
  }

  private Replay followDeadLetters(Replay replay) {
    if (workers.hasState()) {
      return replay.in(Replay.Phase.FAILED, HAS_STATE, now);
    }
    if (gapsFor(replay).isBehind()) {
      throw ReplayException.permanent(
          "the database is missing records that the stage has written, so fromDatabase must"
              + " run first");
    }
    var moved = replay.moves().stream().map(Replay.Move::partition).toList();
    var reported =
        workers
            .deadLettersWithoutBody()
            .filter(
                letter ->
                    moved.contains(
                        new Partition(String.valueOf(letter.topic()), letter.partition())))
            .map(WorkerProblem.DeadLetter::toString);
    var withoutBody =
        Stream.concat(replay.withoutBody().stream(), reported)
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
        "the dead letters are processed, and any that failed again are new dead letters"
            + (withoutBody.isEmpty()
                ? ""
                : ". The withoutBody field lists those that were skipped, and their headers"
                    + " identify the input records"),
        now);
  }

  private String effectOf(Replay replay, Map<Partition, StageGroup.Offset> committed) {
    return ReplayEffect.of(replay, stage, workers)
        + ReplayEffect.onSortedChain(replay, stage, SortedChains.of(pipeline))
        + new MissingOffsets(committed).describe(replay, groupHistory);
  }
}
