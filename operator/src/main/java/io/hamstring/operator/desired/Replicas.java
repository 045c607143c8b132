package io.hamstring.operator.desired;

import java.util.OptionalInt;

/**
 * The replica count of a worker Deployment.
 *
 * @param isOwn whether the operator controls the count; otherwise it only preserves or restores the
 *     count
 * @param beforeStop the count from before the stage was stopped. The operator restores this count,
 *     because an external autoscaler no longer knows it.
 */
public record Replicas(int count, boolean isOwn, OptionalInt beforeStop) {}
