package io.hamstring.operator.telemetry;

import java.util.Set;

/**
 * What is known about a running stage without asking Kafka.
 *
 * @param withOffsets the partitions in which the last poll has found offsets of its group
 * @param needsChangelog whether the stage is known to have a state store that it cannot rebuild by
 *     rereading earlier input records
 */
public record KnownStageState(
    boolean hasHadWorkers, Set<Partition> withOffsets, boolean needsChangelog) {}
