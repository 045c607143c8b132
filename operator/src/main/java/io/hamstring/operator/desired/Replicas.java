package io.hamstring.operator.desired;

import java.util.OptionalInt;

/**
 * The number of pods that a Deployment gets.
 *
 * @param isOwn whether the operator sets the number; else it only keeps or restores it
 * @param beforeStop the number to restore, which an autoscaler cannot know afterwards
 */
public record Replicas(int count, boolean isOwn, OptionalInt beforeStop) {}
