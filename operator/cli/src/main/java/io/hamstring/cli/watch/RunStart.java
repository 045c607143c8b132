package io.hamstring.cli.watch;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The offsets at which a run begins in topics that already contain records. For any partition that
 * is not listed, the offset is 0.
 *
 * @param ends the end offset of each partition before the run wrote anything
 * @param positions the first offset that each stage reads, by stage and partition
 */
public record RunStart(
    Map<TopicPartition, Long> ends, Map<String, Map<TopicPartition, Long>> positions) {

  /** The start on a broker without records. */
  public static final RunStart EMPTY = new RunStart(Map.of(), Map.of());

  public long end(TopicPartition partition) {
    return ends.getOrDefault(partition, 0L);
  }

  public long position(String stage, TopicPartition partition) {
    return positions.getOrDefault(stage, Map.of()).getOrDefault(partition, 0L);
  }

  /** The first offset of each partition that the run reads or writes. */
  public Map<TopicPartition, Long> firstOffsets() {
    var first = new HashMap<>(ends);
    for (var ofStage : positions.values()) {
      ofStage.forEach(
          (partition, offset) -> first.computeIfPresent(partition, (_, o) -> Math.min(o, offset)));
    }
    return first;
  }

  /**
   * Returns the snapshot with each missing committed offset replaced by the stage's start offset.
   */
  public PipelineProgressSnapshot completed(PipelineProgressSnapshot snapshot) {
    var committed = new HashMap<>(snapshot.committed());
    positions.forEach(
        (stage, first) -> {
          var offsets = new HashMap<>(first);
          offsets.putAll(committed.getOrDefault(stage, Map.of()));
          committed.put(stage, offsets);
        });
    return new PipelineProgressSnapshot(snapshot.ends(), committed);
  }
}
