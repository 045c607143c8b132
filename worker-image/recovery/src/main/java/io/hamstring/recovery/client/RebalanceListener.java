package io.hamstring.recovery.client;

import io.hamstring.stage.Partition;
import java.util.Set;

/**
 * Receives changes of the assignment, during {@link ConsumerClient#poll}, {@link
 * ConsumerClient#searchReleasedPartitions} and {@link ConsumerClient#close}.
 */
public interface RebalanceListener {

  /** Called after each rebalance with the new partitions, which may be none. */
  void onPartitionsAssigned(Set<Partition> added);

  /**
   * The partitions will be revoked. Their offsets can still be committed until this method returns.
   */
  void onPartitionsRevoked(Set<Partition> revoked);

  /** The partitions already belong to another member. Their offsets must not be committed. */
  void onPartitionsLost(Set<Partition> lost);
}
