package io.hamstring.stage;

import java.util.OptionalLong;

/**
 * A partition for which the external system of an {@link OffsetStoringProcessor} has lost delivered
 * records.
 *
 * @param resumeOffset the first offset missing from the external system, or empty if unknown
 */
public record DeliveryGap(Partition partition, OptionalLong resumeOffset) {}
