package io.hamstring.operator.telemetry;

import java.util.Set;

/**
 * What is known about a running stage without asking Kafka.
 *
 * @param withOffsets the partitions in which the last poll has found offsets of its group
 */
public record StagePast(boolean hasHadWorkers, Set<Partition> withOffsets) {}
