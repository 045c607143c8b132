package io.hamstring.operator.desired;

import java.util.OptionalInt;

/**
 * The replica count of a worker Deployment.
 *
 * @param isOwn whether the operator controls the count; otherwise it only preserves or restores the
 *     count
 * @param beforeStop the count to restore after the stage was stopped, which an autoscaler cannot
 *     know afterwards
 */
public record Replicas(int count, boolean isOwn, OptionalInt beforeStop) {}
