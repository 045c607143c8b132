package io.hamstring.operator.replay;

import io.hamstring.contract.StageType;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.spec.SortedChains;
import java.util.Set;

/** Describes the effect of a replay on the workers, as a phrase that can follow "would". */
final class ReplayEffect {

  // The CLI of 0.8.0 searches a dry run's message for these phrases, so do not reword them.
  private static final String CLEARED = " is cleared";
  private static final String REFILLED = ", and filled";

  /**
   * These built-in stages rebuild an empty state from the records before their offset (look-back).
   */
  private static final Set<StageType> WITH_LOOK_BACK =
      Set.of(StageType.DETECTOR, StageType.ALERTER);

  private ReplayEffect() {}

  /** Whether a rewind can lose state. Only the workers know whether a custom stage is stateful. */
  static boolean losesState(Replay replay, PipelineStage stage, StageWorkers workers) {
    return replay.action().isRewind()
        && movedPartitions(replay) > 0
        && !hasLookBack(stage)
        && (workers.hasState()
            || stage.type() == StageType.SORT
            || workers.reports().isEmpty() && stage.type() == StageType.CUSTOM);
  }

  static String of(Replay replay, PipelineStage stage, StageWorkers workers) {
    var partitions = count(replay.moves().size(), "partition");
    return switch (replay.action()) {
      case SKIP -> "skip " + count(replay.records(), "record");
      case SKIP_TIMER -> effectOnTimers(replay, workers);
      case DEAD_LETTERS ->
          "process up to " + replay.records() + " records from the dead-letter topic";
      case KEEP_STATE -> "continue in " + partitions + " with the state stored in the changelog";
      case DISCARD_STATE ->
          "clear the state of " + partitions + withTimers(workers) + ", and continue without it";
      case FROM_DATABASE -> effectOnDatabase(replay, stage);
      case FROM_BEGINNING, FROM_TIME, FROM_OFFSETS ->
          replay.action() == ReplayRequest.Action.FROM_OFFSETS && replay.records() == 0
              ? "try the next record "
                  + (workers.hasTimers() ? "or timer " : "")
                  + "of "
                  + partitions
                  + " with all its attempts"
              : effectOnRecords(replay, stage) + effectOnState(replay, stage, workers);
    };
  }

  /** Further sentences for a stage of a sorted chain, whose time cannot go back; or nothing. */
  static String onSortedChain(Replay replay, PipelineStage stage, SortedChains chains) {
    var isRewind = replay.action().isRewind();
    var repeats =
        isRewind
            ? replay.moves().stream().anyMatch(move -> move.to() < move.from())
            : replay.action() == ReplayRequest.Action.DEAD_LETTERS && replay.records() > 0;
    var text = new StringBuilder();
    if (SortedChains.isSort(stage)) {
      if (isRewind && movedPartitions(replay) > 0
          || replay.action() == ReplayRequest.Action.DISCARD_STATE) {
        text.append(". Buffered records that the sort does not read again are lost");
      }
      if (repeats) {
        text.append(
            ". The sort's output goes back in time, so readers that rely on its order must start"
                + " over at the first repeated record");
      }
    }
    var sorts = chains.sortsDownstreamOf(stage).stream().map(PipelineStage::name).toList();
    if (repeats && !sorts.isEmpty()) {
      text.append(
          (". The results are late at the sort %s, and are rejected or get a later timestamp as its"
                  + " config.late says")
              .formatted(String.join(" and ", sorts)));
    }
    return text.toString();
  }

  /** Only running workers know a timer's key and name, so only the dry run shows them. */
  private static String effectOnTimers(Replay replay, StageWorkers workers) {
    var first = replay.moves().getFirst();
    var timer = workers.blockingTimers().get(first.partition());
    return "skip "
        + count(replay.moves().size(), "timer")
        + (timer == null || !timer.id().equals(first.timer())
            ? ""
            : (replay.moves().size() == 1 ? ": " : ", such as ") + timer.describe());
  }

  private static String withTimers(StageWorkers workers) {
    return workers.hasTimers() ? ", including the pending timers" : "";
  }

  private static String effectOnDatabase(Replay replay, PipelineStage stage) {
    var inputs =
        replay.moves().stream()
            .filter(move -> stage.inputTopics().contains(move.partition().topic()))
            .toList();
    return "apply up to %s that the database is missing, in %s%s"
        .formatted(
            count(replay.with(inputs).records(), "record"),
            count(inputs.size(), "partition"),
            inputs.size() == replay.moves().size()
                ? ""
                : ". A request with deadLetters then applies the missing dead letters");
  }

  private static String effectOnRecords(Replay replay, PipelineStage stage) {
    long passed =
        replay.moves().stream().mapToLong(move -> Math.max(0, move.to() - move.from())).sum();
    return "process up to "
        + (replay.records() - passed)
        + " records again"
        + (stage.type() == StageType.SQL ? ", and apply them to the database again" : "")
        + (passed == 0 ? "" : ", and never process up to " + passed + " others");
  }

  private static String effectOnState(Replay replay, PipelineStage stage, StageWorkers workers) {
    long moved = movedPartitions(replay);
    var cleared = "the state of " + count(moved, "partition") + CLEARED;
    if (losesState(replay, stage, workers)) {
      return (workers.hasState() || SortedChains.isSort(stage)
              ? "; "
              : "; if the stage is stateful, ")
          + cleared
          + withTimers(workers);
    }
    return moved > 0 && hasLookBack(stage)
        ? "; " + cleared + REFILLED + " from earlier records"
        : "";
  }

  private static long movedPartitions(Replay replay) {
    return replay.moves().stream().filter(move -> move.from() != move.to()).count();
  }

  private static boolean hasLookBack(PipelineStage stage) {
    return WITH_LOOK_BACK.contains(stage.type()) && stage.settings().stage().className() == null;
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
