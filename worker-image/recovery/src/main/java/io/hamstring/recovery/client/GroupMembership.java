package io.hamstring.recovery.client;

import java.util.Objects;

/**
 * A group member as the group coordinator knows it; a transaction sends it with its offsets.
 *
 * @param generation generation or member epoch, -1 if unknown
 * @param memberId empty if unknown
 * @param instanceId static member ID, or null
 * @param clientMetadata the consumer's own immutable object with these values, which its producer
 *     needs; it is no part of the equality
 */
public record GroupMembership(
    String group, int generation, String memberId, String instanceId, Object clientMetadata) {

  /** Whether offsets can be committed with this membership. */
  public boolean isKnown() {
    return !memberId.isEmpty() && generation >= 0;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof GroupMembership that
        && group.equals(that.group)
        && generation == that.generation
        && memberId.equals(that.memberId)
        && Objects.equals(instanceId, that.instanceId);
  }

  @Override
  public int hashCode() {
    return Objects.hash(group, generation, memberId, instanceId);
  }
}
