package io.hamstring.stage;

import java.util.OptionalLong;

/**
 * A partition of which the system of an {@link OffsetStoringProcessor} has lost deliveries.
 *
 * @param resumeOffset the first offset that the system lacks; empty if that is not known
 */
public record DeliveryGap(Partition partition, OptionalLong resumeOffset) {}
