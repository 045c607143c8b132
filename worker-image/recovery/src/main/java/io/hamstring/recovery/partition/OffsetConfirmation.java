package io.hamstring.recovery.partition;

import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.ConsumerClient;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.stage.Partition;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Compares the committed offsets in a snapshot with those of the coordinator that admitted this
 * member. A snapshot can come from a former coordinator, which keeps responding with old offsets.
 * Used by the loop thread only.
 */
final class OffsetConfirmation {

  private final StartOffsetPolicy policy;

  /**
   * The coordinator's responses. Stable offsets do not change while a partition is waiting to
   * start, so one response per partition suffices.
   */
  private final Map<PartitionState, Map<Partition, CommittedOffset>> responses = new HashMap<>();

  OffsetConfirmation(StartOffsetPolicy policy) {
    this.policy = policy;
  }

  /**
   * Asks the coordinator for the offsets that it has not confirmed yet.
   *
   * @param starting new partitions whose offsets are stable; an unstable one would delay all
   * @return whether the coordinator has responded, or no request was required
   */
  boolean request(
      ConsumerClient consumer, Collection<PartitionState> starting, OffsetSnapshot snapshot) {
    var unconfirmed = starting.stream().filter(state -> !isConfirmed(state, snapshot)).toList();
    if (unconfirmed.isEmpty()) {
      return true;
    }
    var requested = new TreeSet<Partition>();
    unconfirmed.forEach(state -> requested.addAll(policy.dependsOn(state.partition, snapshot)));
    var response = consumer.committedOffsets(requested);
    for (var state : unconfirmed) {
      response.ifPresent(
          offsets ->
              responses.put(state, only(policy.dependsOn(state.partition, snapshot), offsets)));
    }
    return response.isPresent();
  }

  /** Forgets the responses for all other partitions. */
  void retain(Predicate<PartitionState> isKept) {
    responses.keySet().removeIf(isKept.negate());
  }

  /** Forgets the responses, because they may be outdated. */
  void clear() {
    responses.clear();
  }

  boolean hasResponse(PartitionState state) {
    return responses.containsKey(state);
  }

  /**
   * Whether the snapshot and the coordinator agree on the offset, leader epoch and metadata, or
   * both have no offset.
   */
  boolean isConfirmed(PartitionState state, OffsetSnapshot snapshot) {
    return only(policy.dependsOn(state.partition, snapshot), snapshot.committed())
        .equals(responses.get(state));
  }

  private static Map<Partition, CommittedOffset> only(
      Set<Partition> partitions, Map<Partition, CommittedOffset> offsets) {
    var selected = new HashMap<>(offsets);
    selected.keySet().retainAll(partitions);
    return selected;
  }
}
