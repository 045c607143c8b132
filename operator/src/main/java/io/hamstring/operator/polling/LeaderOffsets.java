package io.hamstring.operator.polling;

import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;

/**
 * The end of a partition, as reported by one leader.
 *
 * @param leaderEpoch the epoch of that leader, or -1 if it is unknown
 */
record LeaderOffsets(long lastStable, long logEnd, int leaderEpoch) {

  static LeaderOffsets of(ListOffsetsResultInfo lastStable, ListOffsetsResultInfo logEnd) {
    return new LeaderOffsets(lastStable.offset(), logEnd.offset(), logEnd.leaderEpoch().orElse(-1));
  }

  /**
   * Chooses between this response and a later one. The later response wins if it has a higher
   * leader epoch, which is the only proof that this response was stale. Otherwise, the response
   * with the lower log end offset wins.
   */
  LeaderOffsets followedBy(LeaderOffsets later) {
    return later.leaderEpoch > leaderEpoch || later.logEnd < logEnd ? later : this;
  }
}
