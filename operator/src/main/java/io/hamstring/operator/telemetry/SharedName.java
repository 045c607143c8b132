package io.hamstring.operator.telemetry;

/**
 * A consumer group or an intermediate topic that another pipeline also uses in the same Kafka
 * cluster.
 *
 * @param name such as {@code topic orders}
 */
public record SharedName(String name, PipelineKey other) {}
