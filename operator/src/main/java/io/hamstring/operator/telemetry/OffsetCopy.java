package io.hamstring.operator.telemetry;

import java.time.Instant;

/** Evidence that a stage's offsets were committed in another cluster and then copied. */
public record OffsetCopy(String formerClusterId, String clusterId, Instant seenAt) {}
