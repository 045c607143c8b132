package io.hamstring.operator.replay;

import io.hamstring.operator.spec.Pipeline;
import io.hamstring.operator.spec.PipelineAnnotations;
import io.hamstring.operator.spec.PipelineStage;
import io.hamstring.operator.spec.TopicFlow;
import io.hamstring.operator.telemetry.Partition;
import io.hamstring.operator.telemetry.TopicRetention;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Refuses a rewind whose results Kafka would delete on arrival, unless the user confirms it. */
record RewindRetention(Pipeline pipeline, PipelineStage stage) {

  /**
   * Throws a {@link ReplayException} if the replay reaches back beyond an output's retention.
   * Setting the first offset of a partition counts as a rewind, even if the position stays the
   * same.
   */
  void require(Replay replay, MissingOffsets missing, StageGroup group, Instant now) {
    var outputs = new TopicFlow(pipeline.stages()).downstreamOf(stage);
    var rewinds =
        Stream.concat(
                replay.moves().stream().filter(move -> move.to() < move.from()),
                missing.startsOf(replay).stream())
            .distinct()
            .toList();
    if (rewinds.isEmpty()
        || outputs.isEmpty()
        || pipeline.confirmations().contains(stage.group() + "@" + replay.id())) {
      return;
    }
    var retentions =
        group.retentions(Stream.concat(stage.inputTopics().stream(), outputs.stream()).toList());
    for (var input : stage.inputTopics()) {
      var starts =
          rewinds.stream()
              .filter(move -> move.partition().topic().equals(input))
              .collect(Collectors.toMap(Replay.Move::partition, Replay.Move::to));
      var output = TopicRetention.shorterThan(input, outputs, retentions);
      if (output.isPresent() && readsRecordBefore(output.get().cutoff(now), starts, group)) {
        throw ReplayException.permanent(
            "%s, or accept the loss with the annotation %s=%s@<id of the request>"
                .formatted(
                    output.get().describeLossFrom(retentions.get(input)),
                    PipelineAnnotations.NEW_GROUP,
                    stage.group()));
      }
    }
  }

  /** The first record of a compacted partition can lie far behind the start of its log. */
  private static boolean readsRecordBefore(
      Instant cutoff, Map<Partition, Long> starts, StageGroup group) {
    var retained = group.offsetsAt(starts.keySet(), cutoff);
    return group.offsetsAt(starts.keySet(), Instant.EPOCH).entrySet().stream()
        .anyMatch(
            first ->
                retained.getOrDefault(first.getKey(), Long.MAX_VALUE)
                    > Math.max(first.getValue(), starts.get(first.getKey())));
  }
}
