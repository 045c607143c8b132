package io.hamstring.operator.telemetry;

import io.hamstring.operator.telemetry.GroupMembers.GroupMember;
import java.time.Instant;
import java.util.List;

/**
 * What the last check of a stage's consumer group has found.
 *
 * @param podsWatched false while the operator cannot watch pods, and so misses new and deleted ones
 */
public record FencingStatus(
    List<GhostMember> ghostMembers, List<String> missingPermissions, boolean podsWatched) {

  public static final FencingStatus NOTHING_FOUND = new FencingStatus(List.of(), List.of());

  public FencingStatus {
    ghostMembers = List.copyOf(ghostMembers);
    missingPermissions = List.copyOf(missingPermissions);
  }

  public FencingStatus(List<GhostMember> ghostMembers, List<String> missingPermissions) {
    this(ghostMembers, missingPermissions, true);
  }

  /** A group member that is not a live worker of the stage. */
  public record GhostMember(GhostKind kind, GroupMember member, Instant since) {}

  public enum GhostKind {
    /** It has the id of a dead worker and is older than a session timeout. */
    DEAD_WORKER,
    /** It has the id of a worker of this stage, but the operator has never seen its pod. */
    UNKNOWN_WORKER,
    /** The coordinator lists the same member twice. */
    LISTED_TWICE,
    /** Its id does not belong to this stage: another program uses the consumer group. */
    FOREIGN
  }
}
