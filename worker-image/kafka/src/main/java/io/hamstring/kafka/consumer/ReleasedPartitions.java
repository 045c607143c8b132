package io.hamstring.kafka.consumer;

import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds partitions that are free for a member: other members have released them for a new one, or a
 * dead member was removed. The member itself learns of them only from its next heartbeat: up to 5 s
 * later with the protocol {@code consumer}, and 250 ms later with {@code classic}. Not thread-safe.
 */
final class ReleasedPartitions {

  /** Within this time, the other members have sent a heartbeat and released their partitions. */
  private static final Duration SEARCH_TIME = Duration.ofSeconds(10);

  /**
   * How long free partitions wait for others, so that the member takes them together. Taking some
   * interrupts those that it already has.
   */
  private static final Duration MAX_WAIT = Duration.ofMillis(250);

  /** Time between requests, for each member of the group, because all may start together. */
  private static final Duration INTERVAL_PER_MEMBER = Duration.ofMillis(15);

  /** Longer than the second after which brokers from 4.3 assign partitions again. */
  private static final Duration ASSIGNMENT_INTERVAL = Duration.ofMillis(1500);

  /** Within this time, a member that joins again gets its partitions. */
  private static final Duration JOIN_TIME = Duration.ofSeconds(1);

  private static final Duration MAX_POLL_TIMEOUT = Duration.ofMillis(10);

  /** For each start or removal. Limits interruptions if partitions are not as free as they seem. */
  private static final int MAX_JOINS = 4;

  private final Supplier<Future<ConsumerGroupDescription>> requests;

  /** For each partition, the last member that had it, with its epoch at that time. */
  private final Map<TopicPartition, String> owners = new HashMap<>();

  private Future<ConsumerGroupDescription> request;

  /** Whether the answer may be older than the latest removal. */
  private boolean mustAskAgain;

  private long nextRequestAt = System.nanoTime();
  private long endsAt = System.nanoTime() + SEARCH_TIME.toNanos();
  private boolean isClassic;
  private int joins;

  /** When this member last joined so that the brokers assign partitions. */
  private long lastAssignmentAt = System.nanoTime();

  /** When the first free partition was found, or null if none is free. */
  private Long freeSince;

  /**
   * Starts the search for a new member. It ends after some seconds, or when all members have their
   * partitions.
   *
   * @param requests asks the brokers for the group
   */
  ReleasedPartitions(Supplier<Future<ConsumerGroupDescription>> requests) {
    this.requests = requests;
  }

  private boolean isSearching() {
    return System.nanoTime() - endsAt < 0;
  }

  /** Starts the search again, or extends it. */
  void memberRemoved() {
    if (!isSearching()) {
      owners.clear();
      freeSince = null;
    }
    joins = 0;
    endsAt = System.nanoTime() + SEARCH_TIME.toNanos();
    mustAskAgain = request != null;
  }

  /** Polls are short during the search, because each step of joining a group needs a poll. */
  Duration pollTimeout(Duration timeout) {
    return isSearching() && timeout.compareTo(MAX_POLL_TIMEOUT) > 0 ? MAX_POLL_TIMEOUT : timeout;
  }

  /** Whether the group has the protocol {@code classic}. */
  boolean isClassic() {
    return isClassic;
  }

  /**
   * Whether the member has to join again to get partitions. It never waits for the brokers: it
   * sends a request, and a later call evaluates the answer.
   */
  boolean mustJoinAgain(String memberId, Supplier<Set<TopicPartition>> assigned) {
    if (!isSearching() || memberId.isEmpty()) {
      return false;
    }
    long now = System.nanoTime();
    if (request == null && now - nextRequestAt >= 0) {
      request = requests.get();
    }
    if (request == null || !request.isDone()) {
      return false;
    }
    var answer = request;
    request = null;
    if (mustAskAgain) {
      mustAskAgain = false;
      return false;
    }
    try {
      var group = answer.get();
      nextRequestAt = now + INTERVAL_PER_MEMBER.multipliedBy(group.members().size()).toNanos();
      return mustJoinAgain(group, memberId, assigned.get(), now);
    } catch (ExecutionException failed) {
      // The member waits for its next heartbeat.
      endsAt = now;
      return false;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /**
   * Evaluates an answer. Must be called in the order of time.
   *
   * @param assigned the partitions that the member has now
   */
  boolean mustJoinAgain(
      ConsumerGroupDescription group, String memberId, Set<TopicPartition> assigned, long now) {
    if (joins >= MAX_JOINS || !gainsByJoining(group, memberId, assigned, now)) {
      return false;
    }
    if (++joins == MAX_JOINS) {
      endsAt = now + JOIN_TIME.toNanos();
    }
    return true;
  }

  private boolean gainsByJoining(
      ConsumerGroupDescription group, String memberId, Set<TopicPartition> assigned, long now) {
    isClassic = group.type() == GroupType.CLASSIC;
    var self =
        group.members().stream()
            .filter(member -> member.consumerId().equals(memberId))
            .findFirst()
            .orElse(null);
    if (isClassic) {
      if (!assigned.isEmpty()) {
        endsAt = now;
      }
      return assigned.isEmpty() && group.groupState() == GroupState.PREPARING_REBALANCE;
    }
    boolean isShareFree = isShareFree(group.members(), self, assigned, now);
    // If they differ, the consumer is about to start or stop partitions.
    if (self == null || !self.assignment().topicPartitions().equals(assigned)) {
      return false;
    }
    boolean usesClassicProtocol = !self.upgraded().orElse(false);
    if (usesClassicProtocol || group.groupState() == GroupState.STABLE) {
      endsAt = now;
      return false;
    }
    return isShareFree || mustStartAssignment(group, self, now);
  }

  /**
   * Whether the brokers have not assigned partitions since the group changed. They only do it when
   * a member joins or sends a heartbeat. So the member with the fewest partitions joins again.
   */
  private boolean mustStartAssignment(
      ConsumerGroupDescription group, MemberDescription self, long now) {
    boolean awaitsAssignment =
        group.groupEpoch().orElse(0) > group.targetAssignmentEpoch().orElse(0)
            && now - lastAssignmentAt >= ASSIGNMENT_INTERVAL.toNanos();
    var first =
        Comparator.<MemberDescription>comparingInt(
                member -> member.assignment().topicPartitions().size())
            .thenComparing(MemberDescription::consumerId);
    if (awaitsAssignment && Collections.min(group.members(), first) == self) {
      lastAssignmentAt = now;
      return true;
    }
    return false;
  }

  /**
   * Whether all partitions that the brokers intend for this member are free, or some of them have
   * been free for some time.
   */
  private boolean isShareFree(
      Collection<MemberDescription> members,
      MemberDescription self,
      Set<TopicPartition> assigned,
      long now) {
    var current = new HashSet<String>();
    for (var member : members) {
      var owner = member.consumerId() + " " + member.memberEpoch();
      current.add(owner);
      member.assignment().topicPartitions().forEach(partition -> owners.put(partition, owner));
    }
    var missing = new HashSet<TopicPartition>();
    Optional.ofNullable(self)
        .flatMap(MemberDescription::targetAssignment)
        .ifPresent(target -> missing.addAll(target.topicPartitions()));
    missing.removeAll(assigned);
    // While a member gives up a partition, it no longer has it, but its epoch stays the same.
    long free =
        missing.stream().filter(partition -> !current.contains(owners.get(partition))).count();
    if (free == 0) {
      freeSince = null;
    } else if (freeSince == null) {
      freeSince = now;
    }
    return free > 0 && (free == missing.size() || now - freeSince >= MAX_WAIT.toNanos());
  }
}
