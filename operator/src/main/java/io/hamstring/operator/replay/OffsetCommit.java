package io.hamstring.operator.replay;

import io.hamstring.contract.offsets.FoundState;
import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.records.StateDecision;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.telemetry.Partition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the offsets and the metadata that carry out a replay.
 *
 * @param committed the group's offsets
 * @param readsSort whether the stage reads a {@code sort} stage, and therefore can have timers
 */
record OffsetCommit(Replay replay, Map<Partition, StageGroup.Offset> committed, boolean readsSort) {

  /**
   * Returns the offsets to commit. The replay's ID is added to the metadata of every offset of the
   * stage, including offsets that do not move. A partition is omitted if its committed metadata
   * already contains the ID, so a repeated commit changes nothing.
   *
   * @param replays all replays of the pipeline, the oldest first
   */
  Map<Partition, StageGroup.Offset> offsets(PipelineStage stage, List<Replay> replays) {
    var offsets = new HashMap<Partition, StageGroup.Offset>();
    committed.forEach(
        (partition, stored) -> {
          if (stage.inputTopics().contains(partition.topic())) {
            var metadata = ReplayMetadata.unmoved(stored.metadata(), replay.id());
            offsets.put(partition, new StageGroup.Offset(stored.offset(), metadata));
          }
        });
    replay.moves().forEach(move -> offsets.put(move.partition(), offsetAfter(move, stage)));
    offsets
        .keySet()
        .removeIf(partition -> ReplayMetadata.hasRequest(metadataOf(partition), replay.id()));
    var history = historyWith(replays).encoded();
    offsets.replaceAll(
        (_, next) ->
            new StageGroup.Offset(
                next.offset(), ReplayMetadata.withHistory(next.metadata(), history)));
    return offsets;
  }

  /**
   * Returns the request history to store with the offsets, with this replay as its latest entry.
   * The stage's completed {@code replays} from the status are added too, because workers of earlier
   * releases drop the history when they commit.
   */
  private RequestHistory historyWith(List<Replay> replays) {
    var history = RequestHistory.in(committed.values());
    for (var earlier : replays) {
      if (earlier.stage().equals(replay.stage()) && earlier.hasCompleted()) {
        history = history.with(earlier);
      }
    }
    return history.with(replay);
  }

  private StageGroup.Offset offsetAfter(Replay.Move move, PipelineStage stage) {
    long offset =
        switch (replay.action()) {
          case DEAD_LETTERS -> move.from();
          case SKIP -> Math.max(move.from(), move.to());
          default -> move.to();
        };
    return new StageGroup.Offset(offset, metadataAfter(move, stage));
  }

  private String metadataAfter(Replay.Move move, PipelineStage stage) {
    var stored = metadataOf(move.partition());
    var id = replay.id();
    return switch (replay.action()) {
      case DEAD_LETTERS -> ReplayMetadata.retried(stored, id);
      case SKIP -> ReplayMetadata.skipped(stored, id, move.from(), move.to());
      case SKIP_TIMER -> ReplayMetadata.timerSkipped(stored, id, move.timer());
      case KEEP_STATE -> ReplayMetadata.decided(stored, id, StateDecision.KEEP, move.to());
      // If a sorted input has gone back in time, the state still matches its offset, so a decision
      // alone would keep it. The partition must start over, without its state and its time.
      case DISCARD_STATE ->
          readsSort
              ? ReplayMetadata.rewound(stored, id, move.to(), replay.since())
              : ReplayMetadata.decided(stored, id, StateDecision.DISCARD, move.to());
      case FROM_DATABASE -> {
        // The database is expected to contain the records before this offset. For the dead-letter
        // topic, expect none, because it is unknown which of them the database contains.
        long delivered = stage.inputTopics().contains(move.partition().topic()) ? move.to() : 0;
        yield ReplayMetadata.unmoved(ReplayMetadata.resumed(stored, delivered), id);
      }
      case FROM_BEGINNING, FROM_TIME, FROM_OFFSETS -> {
        if (move.to() < move.from()) {
          yield ReplayMetadata.rewound(stored, id, move.to(), replay.since());
        }
        // A worker that found state without an offset may be waiting at the start of the log.
        boolean startsOver =
            replay.action() == ReplayRequest.Action.FROM_BEGINNING
                && FoundState.isUndecided(stored);
        yield move.to() > move.from() || startsOver
            ? ReplayMetadata.moved(stored, id, move.to())
            : ReplayMetadata.retried(stored, id);
      }
    };
  }

  private String metadataOf(Partition partition) {
    var stored = committed.get(partition);
    return stored == null ? "" : stored.metadata();
  }
}
