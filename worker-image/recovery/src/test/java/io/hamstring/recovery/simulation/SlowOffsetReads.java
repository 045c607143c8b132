package io.hamstring.recovery.simulation;

import io.hamstring.contract.FailureKind;
import io.hamstring.recovery.client.CommittedOffset;
import io.hamstring.recovery.client.KafkaCallException;
import io.hamstring.recovery.client.OffsetSnapshot;
import io.hamstring.recovery.client.ReadLimits;
import io.hamstring.recovery.simulation.ResponseTimes.Request;
import io.hamstring.stage.Partition;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Applies the {@link ResponseTimes} to the offset reads of one consumer. A response contains what
 * was true when its request was sent.
 */
final class SlowOffsetReads {

  /** The consecutive requests of one read, at the coordinator and at a leader. */
  private static final int REQUESTS = 3;

  /** A member's response is lost if the member has not asked for this long. */
  private static final Duration MAX_GAP = Duration.ofMillis(500);

  private final SimulatedClientFactory client;
  private final SimulatedKafka kafka;
  private final Map<Set<Partition>, MemberRequest> memberRequests = new HashMap<>();
  private Duration lastReadTime = Duration.ZERO;

  /** The snapshot whose ranges the leaders have not returned yet, or null. */
  private OffsetSnapshot late;

  private long lateSentAt;
  private boolean hasLeaderBeenLate;

  private record MemberRequest(
      Optional<Map<Partition, CommittedOffset>> response, long dueAt, long lastCallAt) {}

  SlowOffsetReads(SimulatedClientFactory client) {
    this.client = client;
    this.kafka = client.kafka;
  }

  Duration lastReadTime() {
    return lastReadTime;
  }

  /** Fails after the timeout, and leaves out the ranges of slow leaders until a later read. */
  OffsetSnapshot deliver(OffsetSnapshot current, ReadLimits limits) {
    var needed = kafka.responseTimes.of(Request.ADMIN_OFFSETS).multipliedBy(REQUESTS);
    lastReadTime = Collections.min(List.of(needed, limits.timeout()));
    if (needed.compareTo(limits.timeout()) > 0) {
      client.takes(lastReadTime);
      throw new KafkaCallException(FailureKind.TRANSPORT_LOST, "the read has timed out", null);
    }
    if (current.ranges().isEmpty()) {
      client.takes(needed);
      return current;
    }
    if (late == null || kafka.now() - lateSentAt > limits.maxAge().toNanos()) {
      late = current;
      lateSentAt = kafka.now();
    }
    var untilRanges =
        kafka
            .responseTimes
            .of(Request.LEADER_OFFSETS)
            .multipliedBy(REQUESTS)
            .minusNanos(kafka.now() - lateSentAt);
    var wait = Collections.max(List.of(limits.leaderWait(), needed.multipliedBy(REQUESTS)));
    if (untilRanges.compareTo(wait) > 0 && !(limits.awaitsSlowLeaders() && hasLeaderBeenLate)) {
      hasLeaderBeenLate = true;
      client.takes(wait);
      return withRanges(current, Map.of(), Map.of());
    }
    client.takes(Collections.max(List.of(needed, untilRanges)));
    var arrived = late;
    late = null;
    return withRanges(current, arrived.ranges(), arrived.leaderEpochs());
  }

  private static OffsetSnapshot withRanges(
      OffsetSnapshot snapshot,
      Map<Partition, OffsetSnapshot.Range> ranges,
      Map<Partition, Integer> leaderEpochs) {
    return new OffsetSnapshot(
        snapshot.clusterId(),
        snapshot.topics(),
        snapshot.committed(),
        snapshot.unstable(),
        ranges,
        leaderEpochs);
  }

  /** Continues or begins a member's request, and returns the response if it has arrived. */
  Optional<Map<Partition, CommittedOffset>> askCoordinator(
      Set<Partition> partitions, Supplier<Optional<Map<Partition, CommittedOffset>>> coordinator) {
    long now = kafka.now();
    var request = memberRequests.remove(partitions);
    if (request == null || (now >= request.dueAt && now - request.lastCallAt > MAX_GAP.toNanos())) {
      long dueAt = now + kafka.responseTimes.of(Request.MEMBER_OFFSETS).toNanos();
      request = new MemberRequest(coordinator.get(), dueAt, now);
    }
    if (now >= request.dueAt) {
      return request.response;
    }
    memberRequests.put(
        Set.copyOf(partitions), new MemberRequest(request.response, request.dueAt, now));
    return Optional.empty();
  }

  void assignmentChanged() {
    memberRequests.clear();
  }
}
