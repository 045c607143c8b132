package io.hamstring.operator.fencing;

import io.hamstring.operator.telemetry.Partition;
import java.util.Map;
import java.util.Set;

/**
 * A snapshot of a consumer group and some of its partitions.
 *
 * @param assignments the partitions of each member, by {@code group.instance.id}
 * @param times the event time that each partition of the group has published, in a sorted chain
 */
public record GroupProgress(
    Map<String, Set<Partition>> assignments,
    Map<Partition, Offsets> offsets,
    Map<Partition, Long> times) {

  /** The committed offset of a partition, or -1, and its last stable offset. */
  public record Offsets(long committed, long lastStable) {}
}
