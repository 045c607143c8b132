package io.hamstring.recovery.membership;

import io.hamstring.recovery.client.GroupMembership;

/** The work of the loop between two polls, which a {@link Revocation} continues while it waits. */
public interface Processing {

  /** Starts calls for the partitions that are not draining, and commits results. */
  void advance();

  /** Commits results without starting new calls. */
  void commitFinished(GroupMembership membership);
}
