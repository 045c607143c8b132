package io.hamstring.operator.kafka;

/**
 * Records that the operator added partitions to a topic.
 *
 * @param from the previous partition count
 */
public record PartitionIncrease(String topic, int from, int to) {}
