package io.hamstring.operator.replay;

import io.hamstring.contract.StageType;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReplayRequest;
import java.util.Set;

/** Describes the effect of a replay on the workers, as a phrase that can follow "would". */
public final class ReplayEffect {

  // {@code losesState} searches a dry run's message for these phrases. Do not reword them: the CLI
  // calls that method on messages from operators of any release.
  private static final String CLEARED = " is cleared";
  private static final String REFILLED = ", and filled";

  /**
   * These built-in stages rebuild an empty state from the records before their offset (look-back).
   */
  private static final Set<StageType> WITH_LOOK_BACK =
      Set.of(StageType.DETECTOR, StageType.ALERTER);

  private ReplayEffect() {}

  /** Whether the status message of a dry run announces that a rewind can lose state. */
  public static boolean losesState(String message) {
    return message.contains(CLEARED) && !message.contains(REFILLED);
  }

  static String of(Replay replay, PipelineStage stage, StageWorkers workers) {
    var partitions = count(replay.moves().size(), "partition");
    return switch (replay.action()) {
      case SKIP -> "skip " + count(replay.records(), "record");
      case DEAD_LETTERS ->
          "process up to " + replay.records() + " records from the dead-letter topic";
      case KEEP_STATE -> "continue in " + partitions + " with the state stored in the changelog";
      case DISCARD_STATE -> "clear the state of " + partitions + ", and continue without it";
      case FROM_DATABASE -> effectOnDatabase(replay, stage);
      case FROM_BEGINNING, FROM_TIME, FROM_OFFSETS ->
          replay.action() == ReplayRequest.Action.FROM_OFFSETS && replay.records() == 0
              ? "try the next record of " + partitions + " with all its attempts"
              : effectOnRecords(replay, stage) + effectOnState(replay, stage, workers);
    };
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

  /**
   * Describes the effect on the state. Only the workers know whether a custom stage is stateful.
   */
  private static String effectOnState(Replay replay, PipelineStage stage, StageWorkers workers) {
    long moved = replay.moves().stream().filter(move -> move.from() != move.to()).count();
    if (moved == 0) {
      return "";
    }
    var partitions = count(moved, "partition");
    if (WITH_LOOK_BACK.contains(stage.type()) && stage.settings().stage().className() == null) {
      return "; the state of " + partitions + CLEARED + REFILLED + " from earlier records";
    }
    if (workers.hasState()) {
      return "; the state of " + partitions + CLEARED;
    }
    return workers.reports().isEmpty() && stage.type() == StageType.CUSTOM
        ? "; if the stage is stateful, the state of " + partitions + CLEARED
        : "";
  }

  private static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
