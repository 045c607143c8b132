package io.hamstring.operator.replay;

import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.telemetry.Partition;
import java.util.List;

/**
 * How far completed requests have processed the dead letters of a stage.
 *
 * @param history all replays of the pipeline, the oldest first
 */
public record ProcessedDeadLetters(String stage, List<Replay> history) {

  /** The first unprocessed offset in a partition of the dead-letter topic. */
  public long endIn(Partition partition, String topicId) {
    return history.stream()
        .filter(replay -> replay.stage().equals(stage) && replay.hasCompleted())
        .filter(
            replay ->
                replay.action() == ReplayRequest.Action.DEAD_LETTERS
                    || replay.action() == ReplayRequest.Action.FROM_DATABASE)
        .flatMap(replay -> replay.moves().stream())
        .filter(move -> move.partition().equals(partition) && move.topicId().equals(topicId))
        .map(Replay.Move::to)
        .reduce(0L, (_, later) -> later);
  }
}
