package io.hamstring.recovery.state;

import io.hamstring.recovery.partition.ChangelogTail;
import io.hamstring.recovery.partition.PartitionState;
import io.hamstring.recovery.partition.StateCheckpoint;

/**
 * The committed state of a partition that is no longer assigned. The worker reuses the state if it
 * gets the partition back at the same offset.
 *
 * @param changelog the part of the changelog that a restore would read; null unless the changelog
 *     contains exactly this state
 * @param since when the partition was lost, on the monotonic clock
 */
record KeptState(Object state, String topicId, long offset, ChangelogTail changelog, long since) {

  KeptState withoutChangelog() {
    return new KeptState(state, topicId, offset, null, since);
  }

  boolean belongsTo(PartitionState partition) {
    return offset == partition.offset.stateOffset()
        && topicId.equals(partition.offset.topicId())
        && partition
            .checkpoint
            .foundState()
            .mark()
            .map(mark -> StateCheckpoint.matches(mark, state))
            .orElse(true);
  }
}
