package io.hamstring.operator.replay;

import io.hamstring.contract.offsets.ReplayMetadata;
import io.hamstring.contract.settings.WorkerSettings.OffsetReset;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.ReplayRequest;
import io.hamstring.operator.telemetry.GroupHistory;
import io.hamstring.operator.telemetry.Partition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Computes the offset changes for a replay request, or why the request cannot run. It has no side
 * effects.
 *
 * @param committed the group's offsets
 */
record OffsetPlanner(
    PipelineStage stage,
    StageGroup group,
    Map<Partition, StageGroup.Offset> committed,
    GroupHistory groupHistory) {

  /**
   * The offset changes, sorted by partition.
   *
   * @param history all replays of the pipeline, the oldest first
   */
  List<Replay.Move> plan(ReplayRequest request, WaitingPartitions waiting, List<Replay> history) {
    if (request.action() == ReplayRequest.Action.DEAD_LETTERS) {
      return deadLetters(history);
    }
    var logs = group.logs(stage.inputTopics());
    var moves =
        switch (request.action()) {
          case FROM_BEGINNING -> rewind(logs, partition -> logs.get(partition).start());
          case FROM_TIME -> {
            var offsets = group.offsetsAt(logs.keySet(), request.time());
            yield rewind(
                logs, partition -> offsets.getOrDefault(partition, logs.get(partition).end()));
          }
          case SKIP -> request.offsets().stream().map(position -> skip(position, waiting));
          case SKIP_TIMER -> request.timers().stream().map(timer -> skip(logs, timer, waiting));
          case KEEP_STATE, DISCARD_STATE -> decide(logs, waiting);
          default -> request.offsets().stream().map(position -> moveTo(logs, position, waiting));
        };
    return moves.sorted(Comparator.comparing(Replay.Move::partition)).toList();
  }

  /** The input partitions in which the stage has a committed offset, sorted. */
  List<Partition> startedPartitions() {
    return group.logs(stage.inputTopics()).keySet().stream()
        .filter(committed::containsKey)
        .toList();
  }

  /**
   * The offset changes for {@code fromDatabase}. The database may also have lost reprocessed dead
   * letters, so the next {@code deadLetters} request reads all of them again.
   *
   * @param resumeOffsets per partition, the first offset that the database is missing
   */
  List<Replay.Move> resume(Map<Partition, Long> resumeOffsets, List<Replay> history) {
    var moves = new ArrayList<Replay.Move>();
    group
        .logs(stage.inputTopics())
        .forEach(
            (partition, log) -> {
              if (resumeOffsets.containsKey(partition)) {
                moves.add(resume(partition, log, resumeOffsets.get(partition)));
              }
            });
    var topic = stage.settings().stage().onPoison().deadLetterTopic();
    if (topic != null) {
      group
          .logs(List.of(topic))
          .forEach(
              (partition, log) -> {
                long done = nextDeadLetter(partition, log, history);
                long first = Math.max(log.start(), firstOffset(partition));
                if (first < done) {
                  moves.add(new Replay.Move(partition, log.topicId(), done, first));
                }
              });
    }
    return moves;
  }

  private Replay.Move resume(Partition partition, StageGroup.Log log, long offset) {
    if (offset < log.start()) {
      throw ReplayException.permanent(
          ("the database is missing offsets %d to %d of %s, and Kafka has deleted them. Only a"
                  + " newer backup contains them, and operator/docs/sql.md explains how to accept the"
                  + " loss")
              .formatted(offset, log.start() - 1, partition));
    }
    long from = nextOffset(partition, log);
    return new Replay.Move(partition, log.topicId(), from, Math.min(from, offset));
  }

  private long firstOffset(Partition partition) {
    return Optional.ofNullable(committed.get(partition))
        .flatMap(stored -> ReplayMetadata.firstOffsetIn(stored.metadata()))
        .orElse(0L);
  }

  /**
   * Moves each partition back to its {@code target} offset. A partition whose position is before
   * the target is not moved, because that would skip unprocessed records.
   */
  private Stream<Replay.Move> rewind(
      Map<Partition, StageGroup.Log> logs, ToLongFunction<Partition> target) {
    return logs.keySet().stream()
        .map(
            partition -> {
              var log = logs.get(partition);
              long to = target.applyAsLong(partition);
              long from = originOf(partition, log, to);
              boolean hasStart = committed.containsKey(partition) || reset() != OffsetReset.NONE;
              return new Replay.Move(
                  partition, log.topicId(), from, hasStart ? Math.min(from, to) : to);
            });
  }

  /**
   * The offset from which a request moves a partition. If the offset has expired, the request says
   * where the stage stopped, so it moves nothing and makes no decision about the state.
   */
  private long originOf(Partition partition, StageGroup.Log log, long target) {
    if (committed.containsKey(partition)) {
      return nextOffset(partition, log);
    }
    if (groupHistory.mayRestore(partition)) {
      throw ReplayException.temporary(
          "the offset of " + partition + " may have expired, and may still be restored");
    }
    return groupHistory.isLost(partition) ? target : nextOffset(partition, log);
  }

  /**
   * The offset at which a worker would resume. A worker reads a partition that was added later from
   * its start.
   */
  private long nextOffset(Partition partition, StageGroup.Log log) {
    return offsetIn(partition)
        .orElseGet(
            () ->
                reset() == OffsetReset.LATEST && !hasStartedIn(partition.topic())
                    ? log.end()
                    : log.start());
  }

  boolean hasStartedIn(String topic) {
    return committed.keySet().stream().anyMatch(other -> other.topic().equals(topic));
  }

  private OffsetReset reset() {
    return stage.settings().kafka().offsetReset();
  }

  /**
   * Plans the move to an explicitly requested offset. If the partition is blocked at the requested
   * record, the committed offset is left as it is. The stage then retries that record and keeps its
   * state.
   */
  private Replay.Move moveTo(
      Map<Partition, StageGroup.Log> logs,
      ReplayRequest.Position position,
      WaitingPartitions waiting) {
    var partition = WaitingPartitions.partitionOf(position);
    var log = logOf(logs, position);
    if (position.offset() < log.start() || position.offset() > log.end()) {
      throw ReplayException.permanent(
          "%s contains offsets %d to %d, but not %d"
              .formatted(partition, log.start(), log.end(), position.offset()));
    }
    long from = originOf(partition, log, position.offset());
    boolean stays = committed.containsKey(partition) && waiting.isBlockedAt(position);
    return new Replay.Move(partition, log.topicId(), from, stays ? from : position.offset());
  }

  private Stream<Replay.Move> decide(
      Map<Partition, StageGroup.Log> logs, WaitingPartitions waiting) {
    var partitions = waiting.forDecision().keySet().stream().filter(logs::containsKey).toList();
    if (partitions.isEmpty()) {
      throw ReplayException.permanent(
          "no partition is waiting for a decision about its state. The StateDegraded"
              + " condition lists any that are. Added partitions can only be accepted with keepState");
    }
    return partitions.stream()
        .map(
            partition -> {
              long offset = offsetIn(partition).orElse(waiting.forDecision().get(partition));
              return new Replay.Move(partition, logs.get(partition).topicId(), offset, offset);
            });
  }

  /**
   * Plans the move past the record at {@code position}, or past its whole batch if that is
   * unreadable. It must be the stage's next record in an input topic or in the dead-letter topic.
   * The committed offset can be lower than the record's offset, because transaction markers may lie
   * in between. A move that ends at or before the committed offset only shortens the look-back.
   */
  private Replay.Move skip(ReplayRequest.Position position, WaitingPartitions waiting) {
    var partition = WaitingPartitions.partitionOf(position);
    var log = logOf(group.logs(List.of(position.topic())), position);
    long from = offsetIn(partition).orElse(log.start());
    boolean isNext =
        from == position.offset()
            || (from < position.offset()
                ? waiting.isNextRecordAt(position)
                : waiting.isLookBackBlockedAt(position));
    if (!isNext || position.offset() >= log.end()) {
      throw ReplayException.permanent(
          ("no record at offset %d blocks %s, where the stage is at offset %d. The"
                  + " PoisonRecords condition identifies the record")
              .formatted(position.offset(), partition, from));
    }
    return new Replay.Move(
        partition, log.topicId(), from, Math.min(log.end(), waiting.offsetAfter(position)));
  }

  /** Plans the skip of a blocking timer. The offset stays, because a timer consumes no record. */
  private Replay.Move skip(
      Map<Partition, StageGroup.Log> logs,
      ReplayRequest.TimerRef timer,
      WaitingPartitions waiting) {
    var partition = WaitingPartitions.partitionOf(timer);
    var offset = offsetIn(partition);
    if (!timer.id().equals(waiting.atTimer().get(partition))
        || offset.isEmpty()
        || !logs.containsKey(partition)) {
      throw ReplayException.permanent(
          "no timer with the ID %s blocks %s. The PoisonRecords condition identifies the timer"
              .formatted(timer.id(), partition));
    }
    return new Replay.Move(
        partition, logs.get(partition).topicId(), offset.get(), offset.get(), timer.id());
  }

  List<Replay.Move> deadLetters(List<Replay> history) {
    var moves = new ArrayList<Replay.Move>();
    group
        .logs(List.of(stage.settings().stage().onPoison().deadLetterTopic()))
        .forEach(
            (partition, log) -> {
              long from = nextDeadLetter(partition, log, history);
              moves.add(new Replay.Move(partition, log.topicId(), from, Math.max(from, log.end())));
            });
    return moves;
  }

  /**
   * The offset of the first unprocessed dead letter in the partition. Kafka expires a group's
   * offsets for a topic that the group no longer reads. In that case, the offset comes from the
   * earlier replays in {@code history}.
   */
  private long nextDeadLetter(Partition partition, StageGroup.Log log, List<Replay> history) {
    long earlierEnd =
        new ProcessedDeadLetters(stage.name(), history).endIn(partition, log.topicId());
    return Math.max(log.start(), offsetIn(partition).orElse(earlierEnd));
  }

  private Optional<Long> offsetIn(Partition partition) {
    return Optional.ofNullable(committed.get(partition)).map(StageGroup.Offset::offset);
  }

  private static StageGroup.Log logOf(
      Map<Partition, StageGroup.Log> logs, ReplayRequest.Position position) {
    var log = logs.get(WaitingPartitions.partitionOf(position));
    if (log == null) {
      throw ReplayException.permanent(
          "topic %s has no partition %d".formatted(position.topic(), position.partition()));
    }
    return log;
  }
}
