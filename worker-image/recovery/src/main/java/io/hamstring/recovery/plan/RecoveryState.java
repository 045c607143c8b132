package io.hamstring.recovery.plan;

import java.util.List;
import java.util.Optional;

/**
 * Which clients a worker has open, and the recovery it is carrying out, if any.
 *
 * @param recovery the plan that is being carried out, or null
 * @param awaitingPartitions a recovery whose steps are done, but whose worker has no partitions
 *     yet, or null
 * @param attempts consecutive recoveries without a commit between them
 * @param slowAttempts how many of them had the slow back-off
 * @param topicAttempts how many of them were caused by a missing topic
 * @param stableSince when the last plan ended, or null
 * @param lostProducers when the last producers were lost, oldest first
 * @param joinsGroup whether plans end with the worker in its group, or as a standby
 */
public record RecoveryState(
    OpenClients openClients,
    OngoingRecovery recovery,
    OngoingRecovery awaitingPartitions,
    int attempts,
    int slowAttempts,
    int topicAttempts,
    Moment stableSince,
    List<Moment> lostProducers,
    boolean joinsGroup) {

  /**
   * The state of a worker that has not started.
   *
   * @param joinsGroup whether it joins its group at once, or becomes a standby
   */
  public static RecoveryState initial(boolean joinsGroup) {
    return new RecoveryState(OpenClients.NONE, null, null, 0, 0, 0, null, List.of(), joinsGroup);
  }

  public Optional<OngoingRecovery> ongoing() {
    return Optional.ofNullable(recovery);
  }

  /** Whether no plan is being carried out. */
  public boolean isStable() {
    return recovery == null;
  }

  public boolean isStopping() {
    return recovery != null && recovery.purpose() == OngoingRecovery.Purpose.STOP;
  }

  /** The recovery that has not ended: its steps are running, or it waits for partitions. */
  public Optional<OngoingRecovery> unfinished() {
    return recovery != null ? ongoing() : Optional.ofNullable(awaitingPartitions);
  }
}
