package io.hamstring.cli.replay;

import io.hamstring.operator.replay.Replay;
import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.stage.VersionState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The warnings shown before a request is confirmed, in addition to the dry run's result. */
final class RequestWarnings {

  private static final Set<String> WITHOUT_TRIAL =
      Set.of(VersionState.FIRST.id(), VersionState.PROVEN.id());

  private RequestWarnings() {}

  static List<String> of(ReplayRequest dryRun, StageRequests current, List<String> inputs) {
    return Stream.of(
            consequence(dryRun),
            lostState(current.statusOf(dryRun.id()).orElseThrow()),
            latestRows(dryRun, current),
            severalInputs(dryRun, inputs),
            unprovenVersion(current),
            repetition(dryRun, current))
        .flatMap(Optional::stream)
        .toList();
  }

  /** An older operator or CRD does not report the effect on state, so each rewind may lose it. */
  private static Optional<String> lostState(Replay dryRun) {
    return Optional.of(
            "the stage permanently loses any state in the affected partitions, such as running"
                + " totals; the state is rebuilt only from records at or after the new offsets")
        .filter(_ -> dryRun.losesState().orElse(dryRun.action().isRewind()));
  }

  private static Optional<String> latestRows(ReplayRequest request, StageRequests current) {
    return current.resource().getSpec().stages.stream()
        .filter(stage -> request.action().isRewind() && current.stage().equals(stage.name))
        .filter(stage -> stage.lookupTables != null && !stage.lookupTables.isEmpty())
        .map(
            _ ->
                "reprocessed records see the latest rows of the stage's lookup tables, not the rows"
                    + " at their own time, so their results can differ from the original ones")
        .findFirst();
  }

  private static Optional<String> severalInputs(ReplayRequest request, List<String> inputs) {
    return Optional.of(
            "the stage has several inputs, but replayed records report the dead-letter topic as"
                + " their topic; code that distinguishes between inputs must use firstTopic(), or"
                + " first_topic in Python")
        .filter(_ -> request.action() == ReplayRequest.Action.DEAD_LETTERS && inputs.size() > 1);
  }

  private static Optional<String> consequence(ReplayRequest request) {
    return Optional.ofNullable(
        switch (request.action()) {
          case DEAD_LETTERS ->
              "a replayed dead letter is processed after newer records with the same key, so it"
                  + " overwrites newer upserts and deletes";
          case SKIP -> "a skipped record produces no output and no dead letter";
          case SKIP_TIMER ->
              "a skipped timer never fires, so it produces no output, sets no further timer and"
                  + " leaves the state of its key unchanged";
          case FROM_BEGINNING, FROM_TIME, FROM_OFFSETS ->
              "records that were already processed produce duplicate outputs, which downstream"
                  + " stages also process";
          case KEEP_STATE ->
              "if the offsets were rewound, the reprocessed records update the state a second"
                  + " time";
          case DISCARD_STATE -> "discarded state cannot be recovered";
          case FROM_DATABASE -> null;
        });
  }

  private static Optional<String> unprovenVersion(StageRequests current) {
    return Optional.ofNullable(current.resource().getStatus())
        .map(status -> status.stages)
        .orElse(List.of())
        .stream()
        .filter(stage -> current.stage().equals(stage.name))
        .filter(stage -> stage.versionState != null && !WITHOUT_TRIAL.contains(stage.versionState))
        .map(
            stage ->
                "the stage's version %s is not proven (%s); if it fails, the previous version may process the records"
                    .formatted(stage.version, stage.versionState))
        .findFirst();
  }

  /**
   * Warns if an identical request to rewind the stage has already completed. Other actions need no
   * warning, because a second request does not redo the work of the first.
   */
  private static Optional<String> repetition(ReplayRequest request, StageRequests current) {
    return current
        .history()
        .filter(_ -> request.action().isRewind())
        .filter(replay -> replay.hasCompleted() && replay.hasContentOf(request))
        .reduce((_, later) -> later)
        .map(
            replay ->
                "the same request already completed at %s as %s; this would rewind the stage again"
                    .formatted(replay.since(), replay.id()));
  }
}
